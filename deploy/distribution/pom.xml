<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.synod</groupId>
    <artifactId>synod-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>synod-distribution</artifactId>
  <name>Synod distribution</name>
  <description>Makes the archives to install, with and without a Java runtime, and a package for Debian</description>

  <properties>
    <!-- Where nothing is compiled there is nothing that could make them. -->
    <exec.skip>${maven.main.skip}</exec.skip>
    <maven.install.skip>true</maven.install.skip>
    <synod.java>java</synod.java>
  </properties>

  <dependencies>
    <!-- For the build order alone: what is packed are the jars of these modules, read as files. -->
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-acceptor-service</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-proposer-service</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-learner-service</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-client-service</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-replica-service</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-simulation</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The script for completion is made from the commands. -->
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-cli</artifactId>
    </dependency>
    <!-- Knows which of its native libraries a platform needs. -->
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
      <version>${commons-compress.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>${exec-maven-plugin.version}</version>
        <executions>
          <execution>
            <id>archives</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <!-- That of the toolchain, whose runtime goes into an archive. -->
              <executable>${synod.java}</executable>
              <arguments>
                <argument>-cp</argument>
                <classpath/>
                <argument>io.synod.distribution.Distribution</argument>
                <argument>${maven.multiModuleProjectDirectory}</argument>
                <argument>${project.version}</argument>
                <argument>${synod.archives}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Where Maven's own JDK will do there is no toolchain, and the java of the path may be older. -->
    <profile>
      <id>own-jdk</id>
      <activation>
        <jdk>[25,)</jdk>
      </activation>
      <properties>
        <synod.java>${java.home}/bin/java</synod.java>
      </properties>
    </profile>
  </profiles>
</project>
