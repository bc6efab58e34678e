<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.synod</groupId>
    <artifactId>synod-parent</artifactId>
    <version>0.8.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>synod-client</artifactId>
  <name>Synod client</name>
  <description>The Java library of applications: append to the log, read it, and replicate state machines by it</description>

  <properties>
    <!-- Applications run this module, on Java 21 or later. -->
    <maven.compiler.release>21</maven.compiler.release>
    <synod.lint.unnamed>OFF</synod.lint.unnamed>
    <synod.phase.relocation>process-classes</synod.phase.relocation>
    <synod.relocated>${org.ow2.asm:asm:jar};${org.ow2.asm:asm-tree:jar}</synod.relocated>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-cluster</artifactId>
    </dependency>
    <!-- The jar has a relocated copy of ASM, so applications do not get it as a dependency. -->
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <version>${asm.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm-tree</artifactId>
      <version>${asm.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <version>33.7.2-jre</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jetbrains.kotlin</groupId>
      <artifactId>kotlin-stdlib</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <excludePackageNames>io.synod.internal:io.synod.internal.*:io.synod.lock.internal</excludePackageNames>
          <!-- This module exports its API, so it is documented as a module. -->
          <legacyMode>false</legacyMode>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
