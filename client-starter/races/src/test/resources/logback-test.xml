<configuration>
  <!-- Each scenario runs hundreds of times, and an appender's lock would only add schedules. -->
  <root level="OFF"/>
</configuration>
