<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.synod</groupId>
    <artifactId>synod-samples</artifactId>
    <version>0.8.0</version>
  </parent>

  <artifactId>synod-sample-module-path</artifactId>
  <name>Synod sample: module path</name>
  <description>A member in an application that is a module</description>

  <properties>
    <!-- Maven may run on Java 17, where the jar plugin cannot read a later descriptor. -->
    <java.version>17</java.version>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- SamplesIT also runs this sample on the versions of RocksDB that Kafka Streams 3.9 and 4.1 bring. -->
          <execution>
            <id>other-engines</id>
            <phase>package</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.rocksdb</groupId>
                  <artifactId>rocksdbjni</artifactId>
                  <version>7.9.2</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.rocksdb</groupId>
                  <artifactId>rocksdbjni</artifactId>
                  <version>9.7.3</version>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/other-engines</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
