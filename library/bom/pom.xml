<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Without a parent: an application that imports this shall not be given versions of anything else. -->
  <groupId>io.synod</groupId>
  <artifactId>synod-bom</artifactId>
  <version>0.8.0</version>
  <packaging>pom</packaging>
  <name>Synod bill of materials</name>
  <description>The versions of what applications use of Synod, to import</description>

  <licenses>
    <license>
      <name>Apache License, Version 2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-common</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-cluster</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-embedded</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-testing</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- "mvn spotless:apply" ends with an error at a module that has not got it. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
      <!-- As the other modules have it; Maven's own choice is years older. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
        <version>3.1.4</version>
      </plugin>
    </plugins>
  </build>
</project>
