<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.synod</groupId>
    <artifactId>synod-samples</artifactId>
    <version>0.8.0</version>
  </parent>

  <artifactId>synod-sample-boot-3.5</artifactId>
  <name>Synod sample: Spring Boot 3.5</name>
  <description>A member in an application of Spring Boot 3.5, without the starter</description>

  <properties>
    <!-- Boot 3.5 began with Jackson 2.19, whose annotations are too old for the mapper of Jackson 3. -->
    <jackson-bom.version>2.19.4</jackson-bom.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-json</artifactId>
    </dependency>
  </dependencies>
</project>
