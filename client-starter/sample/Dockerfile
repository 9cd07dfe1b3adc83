# The image of the sample. `./synod image` builds it; by hand it is mvn package, then
#   docker build --tag synod/sample:0.3.0 client-starter/sample
ARG JAVA=eclipse-temurin:25-jre

FROM $JAVA AS unpacked
WORKDIR /unpacked
# The page is always there: without a jar the sentence below is read, and not the builder's own.
COPY README.md target/synod-sample-*.jar ./
RUN ls synod-sample-*.jar >/dev/null 2>&1 || { echo "build the jar of the sample first: mvn package" >&2; exit 1; }; \
    java -Djarmode=tools -jar synod-sample-*.jar extract --layers --destination layers \
    && mv layers/application/synod-sample-*.jar layers/application/synod-sample.jar \
    && find layers -exec touch --date=@0 {} +

FROM $JAVA
COPY --from=unpacked /unpacked/layers/dependencies/ /opt/sample/
COPY --from=unpacked /unpacked/layers/application/ /opt/sample/
USER 10001:10001
WORKDIR /tmp
EXPOSE 8080
HEALTHCHECK --interval=5s --timeout=20s --start-period=300s CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8080 \
    && printf 'GET /actuator/health HTTP/1.0\\r\\n\\r\\n' >&3 && read -r line <&3 && [[ $line = *' 200'* ]]"]
ENTRYPOINT ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-jar", "/opt/sample/synod-sample.jar"]
