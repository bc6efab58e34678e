<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.synod</groupId>
    <artifactId>synod-parent</artifactId>
    <version>0.8.0</version>
  </parent>

  <artifactId>synod-common</artifactId>
  <name>Synod common</name>
  <description>The shared protocol module: messages, codec, roles, event loop and UDP</description>

  <properties>
    <!-- Applications run this module, on Java 21 or later. -->
    <maven.compiler.release>21</maven.compiler.release>
    <synod.lint.unnamed>OFF</synod.lint.unnamed>
    <!-- All other modules wait for this one, so a core is free for C2 and for a second JVM of tests. -->
    <synod.lint.fork>true</synod.lint.fork>
    <synod.lint.tier>4</synod.lint.tier>
    <synod.test.forks>2</synod.test.forks>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
