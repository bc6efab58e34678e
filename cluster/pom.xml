<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.synod</groupId>
    <artifactId>synod-parent</artifactId>
    <version>0.8.0</version>
  </parent>

  <artifactId>synod-cluster</artifactId>
  <name>Synod cluster</name>
  <description>What servers, libraries and commands share: the description of a cluster, the calls to it, and its health</description>

  <properties>
    <!-- Applications run this module, on Java 21 or later. -->
    <maven.compiler.release>21</maven.compiler.release>
    <synod.lint.unnamed>OFF</synod.lint.unnamed>
    <synod.phase.relocation>process-classes</synod.phase.relocation>
    <synod.relocated>${tools.jackson.core:jackson-core:jar};${org.yaml:snakeyaml:jar}</synod.relocated>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-common</artifactId>
    </dependency>
    <!-- The jar has relocated copies of these libraries, so applications do not get them as dependencies. -->
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <optional>true</optional>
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
      </plugin>
    </plugins>
  </build>
</project>
