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

  <artifactId>synod-demo</artifactId>
  <name>Synod demo</name>
  <description>The program behind ./synod demo. It is no part of a release.</description>

  <dependencies>
    <dependency>
      <groupId>dev.synod</groupId>
      <artifactId>synod-cli</artifactId>
    </dependency>
  </dependencies>
</project>
