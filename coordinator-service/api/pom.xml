<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.synod</groupId>
    <artifactId>synod</artifactId>
    <version>0.3.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>synod-api</artifactId>
  <name>Synod API</name>
  <description>The records of the REST API, shared by the server and the starter.</description>

  <properties>
    <java.version>17</java.version>
    <maven.deploy.skip>false</maven.deploy.skip>
    <module.name>dev.synod.api</module.name>
  </properties>

  <dependencies>
    <dependency>
      <!-- Only annotations. Code that reads or writes the records as JSON brings Jackson itself. -->
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-annotations</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>
</project>
