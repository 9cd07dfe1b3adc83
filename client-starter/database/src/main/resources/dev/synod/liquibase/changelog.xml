<?xml version="1.0" encoding="UTF-8"?>
<databaseChangeLog xmlns="http://www.liquibase.org/xml/ns/dbchangelog"
                   xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
                   xsi:schemaLocation="http://www.liquibase.org/xml/ns/dbchangelog
                                       http://www.liquibase.org/xml/ns/dbchangelog/dbchangelog-latest.xsd">
  <!-- The scripts create only what is missing, so they run again if a later release has changed them. -->
  <changeSet id="synod-tables" author="synod" runOnChange="true">
    <sqlFile dbms="postgresql" path="dev/synod/flyway/postgresql/R__synod_tables.sql" splitStatements="false"/>
    <sqlFile dbms="h2" path="dev/synod/flyway/h2/R__synod_tables.sql"/>
    <sqlFile dbms="mysql" path="dev/synod/flyway/mysql/R__synod_tables.sql"/>
    <sqlFile dbms="mariadb" path="dev/synod/flyway/mariadb/R__synod_tables.sql"/>
  </changeSet>
</databaseChangeLog>
