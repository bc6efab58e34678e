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

  <artifactId>synod-simulation</artifactId>
  <name>Synod simulation</name>
  <description>Deterministic simulation of whole clusters: virtual network, clock and disk, and checkers</description>

  <properties>
    <!-- The share of their seeds that tests of the genuine roles run. Mutants always run in full. -->
    <synod.simulation.percent>5</synod.simulation.percent>
    <!-- The heap decides how many seeds run at a time, so it grows with the machine. -->
    <synod.test.heap>-XX:MaxRAMPercentage=25</synod.test.heap>
    <!-- These tests compute for long enough that C2 pays. Simulated threads are the JDK's continuations. -->
    <synod.test.jit-args>${synod.test.little-inlining} --add-exports=java.base/jdk.internal.vm=ALL-UNNAMED</synod.test.jit-args>
    <!-- ".ci/run" skips this module's tests in one build, and runs them in another build beside it. -->
    <synod.simulation.skip>${skipTests}</synod.simulation.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.synod</groupId>
      <artifactId>synod-node</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.jimfs</groupId>
      <artifactId>jimfs</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <!-- Some mutants redefine a class of the product. -->
    <dependency>
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy-agent</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <skipTests>${synod.simulation.skip}</skipTests>
          <!-- KeptSeedsTests runs unit tests of these modules against mutants. -->
          <additionalClasspathElements>
            <element>${project.basedir}/../../common/target/test-classes</element>
            <element>${project.basedir}/../../cluster/target/test-classes</element>
            <element>${project.basedir}/../../server/node/target/test-classes</element>
          </additionalClasspathElements>
          <systemPropertyVariables>
            <synod.simulation.percent>${synod.simulation.percent}</synod.simulation.percent>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <!-- The distribution takes the program's libraries from this manifest. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive combine.self="merge">
            <manifest>
              <mainClass>io.synod.simulation.SimulateCommand</mainClass>
              <addClasspath>true</addClasspath>
            </manifest>
            <manifestEntries>
              <Add-Exports>java.base/jdk.internal.vm</Add-Exports>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>long</id>
      <properties>
        <synod.simulation.percent>100</synod.simulation.percent>
      </properties>
    </profile>
    <!-- Runs PIT for .ci/mutations on the stores, whose tests need the simulated disk. -->
    <profile>
      <id>mutations-on-simulated-disks</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
