<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.synod</groupId>
    <artifactId>synod-parent</artifactId>
    <version>0.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>synod-system-tests</artifactId>
  <name>Synod system tests</name>
  <description>Black-box tests of real processes and containers</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <kubernetes-model.version>7.4.0</kubernetes-model.version>
    <!-- No other module is built beside this one, so a core is free for C2 and for a second JVM of unit tests. -->
    <synod.lint.fork>true</synod.lint.fork>
    <synod.lint.tier>4</synod.lint.tier>
    <synod.test.forks>2</synod.test.forks>
    <!-- Whether the images compile the sources once more, as for users, or take the archive of this build. -->
    <synod.images.compile>false</synod.images.compile>
    <!-- The tags of the system tests that run, as an expression of JUnit; empty for all. The class Tags lists them. -->
    <synod.tags>main-path</synod.tags>
    <groups/>
  </properties>

  <dependencies>
    <!--
      For the build order alone. The tests run what these modules and the services before them have packaged, and they come
      last, since a compiler beside them would take the processors from their clusters.
    -->
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-distribution</artifactId>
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
      <artifactId>synod-benchmarks</artifactId>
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
      <artifactId>synod-example-ledger</artifactId>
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
      <artifactId>synod-example-kv</artifactId>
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
    <!-- For the help of all commands, the torture's checker of histories, its firewall rules and its small volumes. -->
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-cli</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-torture</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-simulation</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- What the tests are written with. -->
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-testing</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-spring-boot-starter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.integration</groupId>
      <artifactId>spring-integration-core</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The starter's public classes name types of these two, so the listing of the API loads them. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-health</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-micrometer-metrics</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Holds the answers of services against the schemas of openapi.json. -->
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <version>${json-schema-validator.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Drives the machine's own Chromium. -->
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
      <exclusions>
        <!-- Testcontainers brings another version. -->
        <exclusion>
          <groupId>org.jetbrains</groupId>
          <artifactId>annotations</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The model of the Kubernetes API, against which the manifests are checked. -->
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-core</artifactId>
      <version>${kubernetes-model.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-apps</artifactId>
      <version>${kubernetes-model.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-policy</artifactId>
      <version>${kubernetes-model.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-networking</artifactId>
      <version>${kubernetes-model.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <synod.root>${maven.multiModuleProjectDirectory}</synod.root>
            <synod.version>${project.version}</synod.version>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <groups>${synod.tags}</groups>
          <!-- Tags that no test has are an error, not a build that passes without a test. -->
          <failIfNoTests>true</failIfNoTests>
          <!-- Two classes run at a time, so that one works while the other waits. A class that is @Isolated runs alone. -->
          <properties>
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.mode.classes.default = concurrent
              junit.jupiter.execution.parallel.config.executor-service = worker_thread_pool
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = 2
            </configurationParameters>
          </properties>
          <systemPropertyVariables>
            <synod.root>${maven.multiModuleProjectDirectory}</synod.root>
            <synod.version>${project.version}</synod.version>
            <synod.images.compile>${synod.images.compile}</synod.images.compile>
          </systemPropertyVariables>
          <environmentVariables>
            <!-- Testcontainers needs no helper images: the tests remove what they start. -->
            <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
            <TESTCONTAINERS_CHECKS_DISABLE>true</TESTCONTAINERS_CHECKS_DISABLE>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>long</id>
      <activation>
        <property>
          <name>groups</name>
        </property>
      </activation>
      <properties>
        <synod.images.compile>true</synod.images.compile>
        <synod.tags>${groups}</synod.tags>
      </properties>
      <dependencies>
        <!-- For the build order alone: SamplesIT runs what these modules have packaged. -->
        <dependency>
          <groupId>io.synod</groupId>
          <artifactId>synod-sample-boot-3.5</artifactId>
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
          <artifactId>synod-sample-kafka-streams</artifactId>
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
          <artifactId>synod-sample-module-path</artifactId>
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
    </profile>
    <!-- A test that is named by -Dit.test runs, whichever tier it belongs to. -->
    <profile>
      <id>named-test</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <synod.tags>${groups}</synod.tags>
      </properties>
    </profile>
  </profiles>
</project>
