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

  <!-- Lincheck's agent rewrites classes of the JDK, so these tests have a module, and with it a JVM, of their own. -->
  <artifactId>synod-interleavings</artifactId>
  <name>Synod interleavings</name>
  <description>Checks the classes that several threads use under many interleavings of those threads</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <!-- How many interleavings of each scenario are tried. -->
    <synod.interleavings>20</synod.interleavings>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-node</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jetbrains.lincheck</groupId>
      <artifactId>lincheck</artifactId>
      <version>${lincheck.version}</version>
      <scope>test</scope>
      <exclusions>
        <!-- Kotlin's libraries name different versions of these annotations, which no test needs. -->
        <exclusion>
          <groupId>org.jetbrains</groupId>
          <artifactId>annotations</artifactId>
        </exclusion>
      </exclusions>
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
          <!-- Lincheck reads the fields of shared objects, and those of the JDK's comparators only by reflection. -->
          <argLine>${synod.test.jvm-args} ${synod.test.jit-args} --add-opens=java.base/java.util=ALL-UNNAMED</argLine>
          <systemPropertyVariables>
            <synod.interleavings>${synod.interleavings}</synod.interleavings>
            <!-- Lincheck warns of each lambda and record whose fields it cannot name in a trace. -->
            <lincheck.logLevel>ERROR</lincheck.logLevel>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>long</id>
      <properties>
        <synod.interleavings>1000</synod.interleavings>
        <synod.test.jit-args>${synod.test.little-inlining}</synod.test.jit-args>
      </properties>
    </profile>
  </profiles>
</project>
