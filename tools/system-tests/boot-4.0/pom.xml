<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- This module has the parent of an application, not Synod's, so that Boot 4.0 chooses the version of every library. -->
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.0.7</version>
    <relativePath/>
  </parent>

  <groupId>io.synod</groupId>
  <artifactId>synod-tests-on-boot-4.0</artifactId>
  <version>0.5.0</version>
  <packaging>pom</packaging>
  <name>Synod starter on Spring Boot 4.0</name>
  <description>Runs the tests of the packaged starter once more, on the oldest Spring Boot that it supports</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <synod.root>${maven.multiModuleProjectDirectory}</synod.root>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-spring-boot-starter</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- The starter's tests run on an embedded node, which is an optional dependency of the starter. -->
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-embedded</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.integration</groupId>
      <artifactId>spring-integration-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- For the build order alone: that module compiles one of the tests. -->
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-system-tests</artifactId>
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
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <message>The starter brings a newer Spring along, so these tests would not show that it works with Boot 4.0.</message>
                  <excludes>
                    <exclude>org.springframework.boot:*:[4.1,)</exclude>
                    <exclude>org.springframework:*:[7.1,)</exclude>
                    <exclude>org.springframework.integration:*:[7.1,)</exclude>
                  </excludes>
                </bannedDependencies>
                <!-- Without these classes the executions below would pass, having found no test. -->
                <requireFilesExist>
                  <files>
                    <file>${synod.root}/library/spring-boot-starter/target/test-classes/io/synod/spring/SynodAutoConfigurationTests.class</file>
                    <file>${synod.root}/tools/system-tests/target/test-classes/io/synod/system/library/SpringLibraryIT.class</file>
                  </files>
                </requireFilesExist>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          <systemPropertyVariables>
            <synod.root>${synod.root}</synod.root>
            <synod.version>${project.version}</synod.version>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <id>auto-configuration</id>
            <phase>test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <!-- These tests have no tag and are quick, so they run with any area. -->
              <groups>any() | none()</groups>
              <testClassesDirectory>${synod.root}/library/spring-boot-starter/target/test-classes</testClassesDirectory>
            </configuration>
          </execution>
          <execution>
            <id>with-a-cluster</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <skip>${skipITs}</skip>
              <testClassesDirectory>${synod.root}/tools/system-tests/target/test-classes</testClassesDirectory>
              <includes>
                <include>**/SpringLibraryIT.java</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
