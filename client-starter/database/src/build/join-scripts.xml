<?xml version="1.0" encoding="UTF-8"?>
<!-- Joins the scripts of all features, for each database: as a repeatable migration, and as a callback of Flyway. -->
<project default="all">
  <property name="starter" location="../starter/src/main/resources/dev/synod/spring"/>
  <property name="engine" location="../../coordinator-service/engine/src/main/resources/dev/synod/sharedlog/jdbc"/>

  <macrodef name="join">
    <attribute name="vendor"/>
    <attribute name="log" default="@{vendor}"/>
    <attribute name="before" default=""/>
    <attribute name="after" default=""/>
    <attribute name="without" default="(?!)"/>
    <sequential>
      <concat destfile="${flyway}/@{vendor}/R__synod_tables.sql" encoding="UTF-8">
        <file file="${starter}/fence/schema-@{vendor}.sql"/>
        <string value="&#10;"/>
        <file file="${starter}/listener/schema-@{vendor}.sql"/>
        <string value="&#10;"/>
        <file file="${starter}/outbox/schema-@{vendor}.sql"/>
        <string value="&#10;"/>
        <file file="${engine}/schema-@{log}.sql"/>
      </concat>
      <concat destfile="${flyway}/callback/@{vendor}/afterMigrate__synod_tables.sql" encoding="UTF-8">
        <string value="@{before}&#10;"/>
        <file file="${flyway}/@{vendor}/R__synod_tables.sql"/>
        <string value="@{after}&#10;"/>
        <filterchain>
          <replacestring from="insert ignore into synod_head (n) values (0)"
                         to="insert into synod_head (n) values (0) on duplicate key update n = n"/>
          <tokenfilter>
            <filetokenizer/>
            <replaceregex pattern="@{without}" replace="" flags="g"/>
          </tokenfilter>
        </filterchain>
      </concat>
    </sequential>
  </macrodef>

  <!-- A callback runs at each start, and outside Flyway's lock. So it keeps quiet about what exists. In PostgreSQL,
       it takes turns: "if not exists" and "or replace" fail beside another instance that does the same. In H2, the
       first rows would: it leaves them to the first read of the log, which tries again. -->
  <target name="all">
    <join vendor="postgresql"
          before="set local client_min_messages = warning;&#10;do 'begin perform pg_advisory_xact_lock(hashtext(''synod_tables'')); end';"/>
    <join vendor="h2" without="insert into synod_(head|log) [^;]*;"/>
    <join vendor="mysql" before="set sql_notes = 0;" after="set sql_notes = 1;"/>
    <join vendor="mariadb" log="mysql" before="set sql_notes = 0;" after="set sql_notes = 1;"/>
  </target>
</project>
