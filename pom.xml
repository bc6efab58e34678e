<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <!-- The newest release whose whole set, spring-integration-ip included, is published. -->
    <version>4.2.0</version>
    <relativePath/>
  </parent>

  <groupId>io.synod</groupId>
  <artifactId>synod-parent</artifactId>
  <version>0.8.0</version>
  <packaging>pom</packaging>
  <name>Synod</name>
  <description>An ordered, replicated log: Multi-Paxos over UDP</description>
  <!-- Empty, or they were inherited from Spring Boot, and stood in the bills of materials. -->
  <url/>
  <licenses>
    <license>
      <name>Apache License, Version 2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>
  <developers>
    <developer/>
  </developers>
  <scm>
    <connection/>
    <developerConnection/>
    <tag/>
    <url/>
  </scm>

  <modules>
    <module>library/bom</module>
    <module>common</module>
    <module>cluster</module>
    <module>library/client</module>
    <module>server/storage</module>
    <module>server/node</module>
    <module>library/embedded</module>
    <module>library/spring-boot-starter</module>
    <module>server/spring</module>
    <module>acceptor-service</module>
    <module>proposer-service</module>
    <module>learner-service</module>
    <module>cli</module>
    <module>client-service</module>
    <module>replica-service</module>
    <module>tools/model</module>
    <module>tools/simulation</module>
    <module>tools/interleavings</module>
    <module>tools/torture</module>
    <module>deploy/distribution</module>
    <module>tools/benchmarks</module>
    <module>library/testing</module>
    <module>examples/ledger</module>
    <module>examples/kv</module>
    <module>examples/seats</module>
    <module>examples/bookings</module>
    <module>tools/system-tests</module>
  </modules>

  <properties>
    <java.version>25</java.version>
    <!-- Tests, and with them the pass of the linters, have this version also where a module is compiled for an older one. -->
    <maven.compiler.testRelease>${java.version}</maven.compiler.testRelease>
    <!-- This check asks for "_", which Java 21 lacks, so the modules that are compiled for it turn the check off. -->
    <synod.lint.unnamed>WARN</synod.lint.unnamed>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <archunit.version>1.5.0</archunit.version>
    <asm.version>9.11.1</asm.version>
    <error-prone.version>2.52.0</error-prone.version>
    <exec-maven-plugin.version>3.6.4</exec-maven-plugin.version>
    <guava.version>33.7.2-jre</guava.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jarjar.version>1.18.1</jarjar.version>
    <jimfs.version>1.3.2</jimfs.version>
    <lincheck.version>3.7</lincheck.version>
    <nimbus-jose-jwt.version>10.10</nimbus-jose-jwt.version>
    <nullaway.version>0.14.3</nullaway.version>
    <picocli.version>4.7.7</picocli.version>
    <pitest.version>1.30.2</pitest.version>
    <pitest-junit5-plugin.version>1.2.3</pitest-junit5-plugin.version>
    <rocksdb.version>11.8.1</rocksdb.version>

    <maven.main.skip>false</maven.main.skip>
    <maven-toolchains-plugin.version>3.3.0</maven-toolchains-plugin.version>
    <spotless-maven-plugin.version>3.11.0</spotless-maven-plugin.version>
    <!-- Eclipse JDT has its own parser, so it formats Java 25 while Maven itself runs on 17. -->
    <spotless.eclipse.version>4.40</spotless.eclipse.version>

    <!-- Failsafe heeds only skipITs, and those who say -DskipTests want no system tests either. -->
    <skipITs>${skipTests}</skipITs>
    <skipTests>false</skipTests>
    <!-- So that -Dtest=Name -pl x -am does not fail in the modules that have no such test. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <!-- A bill of materials that an earlier release left among the classes may name other libraries than this build packs. -->
    <synod.jar.excludes>META-INF/sbom/**</synod.jar.excludes>
    <!-- Whether the linters get a JVM of their own even where Maven runs on the JDK 25. -->
    <synod.lint.fork>false</synod.lint.fork>
    <!-- The highest tier of a javac that Maven starts for the linters: 1 is C1, 4 is C2. -->
    <synod.lint.tier>1</synod.lint.tier>
    <!-- Profiles turn these steps on and off by their phase. Maven does not even fetch the plugin of a step in no phase. -->
    <synod.phase.bill-of-materials>none</synod.phase.bill-of-materials>
    <synod.phase.documentation>none</synod.phase.documentation>
    <synod.phase.relocation>none</synod.phase.relocation>
    <synod.phase.rules>none</synod.phase.rules>
    <synod.phase.lint>none</synod.phase.lint>
    <!-- Unit tests with these tags are left to the profiles of the same names. -->
    <synod.test.left-out>slow,long</synod.test.left-out>
    <!-- What tests print goes to target/*-reports/*-output.txt. The console gets the failures, and the sum of each module. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <synod.test.forks>1</synod.test.forks>
    <!-- The unit tests of most modules end before C2 would pay, and it would take the processor from the module beside them. -->
    <synod.test.jit-args>-XX:TieredStopAtLevel=1</synod.test.jit-args>
    <synod.mutations.tmp>${java.io.tmpdir}</synod.mutations.tmp>
    <!-- Tests that run for long enough use C2, which takes less time if it inlines as little as it does in the services. -->
    <synod.test.little-inlining>-XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=6</synod.test.little-inlining>
    <synod.test.heap>-Xmx1g</synod.test.heap>
    <synod.test.pages/>
    <synod.test.jvm-args>-Xms512m ${synod.test.heap} ${synod.test.pages} -XX:+UseParallelGC -XX:+EnableDynamicAgentLoading --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED -Duser.timezone=UTC -Duser.language=en</synod.test.jvm-args>
    <uplot.version>1.6.24</uplot.version>
  </properties>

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
        <artifactId>synod-service-base</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-acceptor-service</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-proposer-service</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-learner-service</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-client-service</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-replica-service</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-model</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.synod</groupId>
        <artifactId>synod-simulation</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.jimfs</groupId>
        <artifactId>jimfs</artifactId>
        <version>${jimfs.version}</version>
      </dependency>
      <!-- Jimfs and Selenium meet in the system tests, and name different versions. -->
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>${error-prone.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>nimbus-jose-jwt</artifactId>
        <version>${nimbus-jose-jwt.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <configuration>
            <compilerArgs>
              <!-- Linking the first concatenations of strings at run time would be a tenth of an embedded node's start. -->
              <arg>-XDstringConcat=inline</arg>
              <!-- These apply where Maven runs on an older JDK and starts a javac, which ends before C2 would pay. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:+UseSerialGC</arg>
              <arg>-J-Xms256m</arg>
            </compilerArgs>
            <!-- Only the main code is compiled as a module. Tests and the linters' pass have everything on the class path. -->
            <useModulePath>false</useModulePath>
            <testExcludes>
              <exclude>module-info.java</exclude>
            </testExcludes>
          </configuration>
          <executions>
            <!--
              The linters take five times as long as the compiler, so they have a pass of their own, after the unit tests, over
              main and test sources together. That pass keeps its own classes: what a build without linters has compiled never
              counts as linted.
            -->
            <execution>
              <id>lint</id>
              <phase>${synod.phase.lint}</phase>
              <goals>
                <goal>testCompile</goal>
              </goals>
              <configuration>
                <compileSourceRoots>
                  <root>${project.build.sourceDirectory}</root>
                  <root>${project.build.testSourceDirectory}</root>
                </compileSourceRoots>
                <outputDirectory>${project.build.directory}/linted-classes</outputDirectory>
                <proc>none</proc>
                <fork>${synod.lint.fork}</fork>
                <showWarnings>true</showWarnings>
                <failOnWarning>true</failOnWarning>
                <annotationProcessorPaths combine.self="override">
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${error-prone.version}</version>
                  </path>
                  <path>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                    <version>${nullaway.version}</version>
                  </path>
                </annotationProcessorPaths>
                <!--
                  Warnings are errors, of javac and of Error Prone alike. A check that is OFF below is one whose
                  advice this code base does not follow; one false alarm is silenced where it stands, by
                  @SuppressWarnings with a word of explanation.
                -->
                <compilerArgs combine.self="override">
                  <arg>-Xlint:all,-classfile,-path,-processing,-requires-automatic,-serial,-this-escape</arg>
                  <!-- All sources are named. On a source path with the main sources, javac would find their module-info.java. -->
                  <arg>-sourcepath</arg>
                  <arg>${project.build.testSourceDirectory}</arg>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-Xplugin:ErrorProne \
                    -Xep:NullAway:ERROR \
                    -XepOpt:NullAway:AnnotatedPackages=io.synod \
                    -XepOpt:NullAway:JSpecifyMode=true \
                    -XepOpt:NullAway:HandleTestAssertionLibraries=true \
                    -Xep:RemoveUnusedImports:WARN \
                    -Xep:WildcardImport:WARN \
                    -Xep:UnnamedVariable:${synod.lint.unnamed} \
                    -Xep:AddressSelection:OFF \
                    -Xep:AnnotateFormatMethod:OFF \
                    -Xep:ArrayRecordComponent:OFF \
                    -Xep:BadImport:OFF \
                    -Xep:EffectivelyPrivate:OFF \
                    -Xep:ImmutableEnumChecker:OFF \
                    -Xep:InlineMeSuggester:OFF \
                    -Xep:LabelledBreakTarget:OFF \
                    -Xep:MissingSummary:OFF \
                    -Xep:MixedMutabilityReturnType:OFF \
                    -Xep:OperatorPrecedence:OFF \
                    -Xep:StringSplitter:OFF \
                    -Xep:TypeParameterUnusedInFormals:OFF \
                    -Xep:UnnecessaryLambda:OFF \
                    -Xep:UnnecessaryParentheses:OFF</arg>
                  <!-- These apply where Maven starts a javac. For the compiler in Maven's own JVM, .mvn/jvm.config opens the same packages. -->
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                  <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                  <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                  <arg>-J--sun-misc-unsafe-memory-access=allow</arg>
                  <arg>-J-XX:TieredStopAtLevel=${synod.lint.tier}</arg>
                  <arg>-J-XX:FreqInlineSize=50</arg>
                  <arg>-J-XX:InlineSmallCode=500</arg>
                  <arg>-J-XX:MaxInlineLevel=6</arg>
                  <arg>-J-XX:+UseSerialGC</arg>
                  <arg>-J-Xms512m</arg>
                </compilerArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <configuration>
            <forkCount>${synod.test.forks}</forkCount>
            <reuseForks>true</reuseForks>
            <systemPropertyVariables>
              <!-- JVMs of tests that run at the same time have different numbers, by which they keep their ports apart. -->
              <synod.fork>$${surefire.forkNumber}</synod.fork>
            </systemPropertyVariables>
            <!-- This reporter prints two lines for each class, and keeps nothing that the XML reports lack. -->
            <statelessTestsetInfoReporter implementation="org.apache.maven.plugin.surefire.extensions.SurefireStatelessTestsetInfoReporter">
              <disable>true</disable>
            </statelessTestsetInfoReporter>
            <excludedGroups>${synod.test.left-out}</excludedGroups>
            <useModulePath>false</useModulePath>
            <argLine>${synod.test.jvm-args} ${synod.test.jit-args}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <includes>
              <include>**/*Tests.java</include>
              <include>**/*Test.java</include>
            </includes>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <configuration>
            <argLine>${synod.test.jvm-args} ${synod.test.little-inlining}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <includes>
              <include>**/*IT.java</include>
            </includes>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <configuration>
            <archive combine.self="override">
              <!-- Inflating its classes would be up to a tenth of an embedded node's start. -->
              <compress>false</compress>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
              <manifestEntries>
                <!-- The engine of the stores is native code. -->
                <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
              </manifestEntries>
            </archive>
            <excludes>
              <exclude>${synod.jar.excludes}</exclude>
            </excludes>
          </configuration>
          <executions>
            <!--
              The plain jar is a library: what makes it an application stays out, so that a service which holds
              several roles neither finds a foreign application class nor reads a foreign application.yml.
            -->
            <execution>
              <id>default-jar</id>
              <configuration>
                <excludes>
                  <exclude>io/synod/service/*/*Application.class</exclude>
                  <exclude>io/synod/service/*/*Application$*.class</exclude>
                  <exclude>application*.yml</exclude>
                  <exclude>META-INF/build-info.properties</exclude>
                  <exclude>META-INF/sbom/**</exclude>
                </excludes>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-maven-plugin</artifactId>
          <executions>
            <execution>
              <id>build-info</id>
              <goals>
                <goal>build-info</goal>
              </goals>
            </execution>
            <execution>
              <id>repackage</id>
              <configuration>
                <!-- Repackages the artifact that already has this classifier: the whole jar, made just before. -->
                <classifier>exec</classifier>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <!-- In a release, what applications compile against comes with sources and Javadoc. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <executions>
            <execution>
              <id>sources</id>
              <phase>${synod.phase.documentation}</phase>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <configuration>
            <doclint>none</doclint>
            <!-- As modules, the artifacts that export nothing to applications would have no documentation at all. -->
            <legacyMode>true</legacyMode>
            <quiet>true</quiet>
          </configuration>
          <executions>
            <execution>
              <id>documentation</id>
              <phase>${synod.phase.documentation}</phase>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <!-- What is in a service, with versions, licences and hashes (CycloneDX): META-INF/sbom in its exec jar. -->
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <executions>
            <execution>
              <!-- Spring Boot's own, which would make another before anything is compiled. -->
              <id>default</id>
              <phase>none</phase>
            </execution>
            <execution>
              <id>bill-of-materials</id>
              <phase>${synod.phase.bill-of-materials}</phase>
              <goals>
                <goal>makeBom</goal>
              </goals>
              <configuration>
                <projectType>application</projectType>
                <outputDirectory>${project.build.outputDirectory}/META-INF/sbom</outputDirectory>
                <outputFormat>json</outputFormat>
                <outputName>application.cdx</outputName>
                <skipAttach>true</skipAttach>
                <includeLicenseText>false</includeLicenseText>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>${spotless-maven-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-toolchains-plugin</artifactId>
          <version>${maven-toolchains-plugin.version}</version>
        </plugin>
        <!-- For .ci/mutations, which names the classes that PIT changes and the tests that must notice. -->
        <plugin>
          <groupId>org.pitest</groupId>
          <artifactId>pitest-maven</artifactId>
          <version>${pitest.version}</version>
          <dependencies>
            <dependency>
              <groupId>org.pitest</groupId>
              <artifactId>pitest-junit5-plugin</artifactId>
              <version>${pitest-junit5-plugin.version}</version>
            </dependency>
          </dependencies>
          <configuration>
            <crossModule>true</crossModule>
            <avoidCallsTo>io.synod.logging</avoidCallsTo>
            <parseSurefireConfig>false</parseSurefireConfig>
            <parseSurefireArgLine>false</parseSurefireArgLine>
            <argLine>${synod.test.jvm-args} ${synod.test.jit-args} -Djava.io.tmpdir=${synod.mutations.tmp} -Dlogback.configurationFile=warnings-only.xml</argLine>
            <outputFormats>CSV,HTML</outputFormats>
          </configuration>
          <executions>
            <execution>
              <phase>process-test-classes</phase>
              <goals>
                <goal>mutationCoverage</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <executions>
          <execution>
            <!-- The plugin's error does not say what to install, but Maven prints this id with the error. -->
            <id>needs a JDK 25; if there is none, install openjdk-25-jdk-headless or Temurin 25</id>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[${java.version},)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>prerequisites</id>
            <inherited>false</inherited>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.8.6,)</version>
                  <message>This is Maven ${maven.version}. Install Maven 3.8.6 or later.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[17,)</version>
                  <message>Maven runs on a Java before 17. Install a JDK 25, such as openjdk-25-jdk-headless, and set JAVA_HOME to it.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
          <execution>
            <id>build-rules</id>
            <phase>${synod.phase.rules}</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <banDuplicatePomDependencyVersions/>
                <dependencyConvergence/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <lineEndings>UNIX</lineEndings>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
            </includes>
            <importOrder>
              <!-- Static imports, a blank line, then all others in one sorted block. -->
              <order>\#,</order>
            </importOrder>
            <eclipse>
              <version>${spotless.eclipse.version}</version>
              <file>${maven.multiModuleProjectDirectory}/.mvn/java-format.xml</file>
            </eclipse>
            <!-- The formatter drops the space after the comma in "case A _, B _ ->". -->
            <replaceRegex>
              <name>space between patterns</name>
              <searchRegex>,(?&lt;=^ {0,80}case [^"';{}-]{0,1000},)(\S)</searchRegex>
              <replacement>, $1</replacement>
            </replaceRegex>
            <!-- The formatter wraps code, but leaves comments and strings as they are. -->
            <forbidRegex>
              <name>120 columns</name>
              <searchRegex>(?m)^(?!import ).{121,}$</searchRegex>
              <lintDetail>The line has more than 120 columns. Wrap its comment or split its string.</lintDetail>
            </forbidRegex>
            <trimTrailingWhitespace/>
            <endWithNewline/>
          </java>
        </configuration>
        <executions>
          <execution>
            <id>format-check</id>
            <phase>${synod.phase.rules}</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      The jar plugin reads a module's descriptor in Maven's own JVM, whatever the toolchain is, and Java 17 refuses a class
      file of Java 21. A descriptor has no code and means the same in both, so its major version is lowered from 65 (the byte
      "A") to 61 ("="). A second pass of the compiler would do too, but Maven would skip that pass as up to date.
    -->
    <profile>
      <id>named-module</id>
      <activation>
        <file>
          <exists>src/main/java/module-info.java</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <dependencies>
              <dependency>
                <groupId>com.eed3si9n.jarjar</groupId>
                <artifactId>jarjar</artifactId>
                <version>${jarjar.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>descriptor-for-java-17</id>
                <phase>compile</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <replaceregexp file="${project.build.outputDirectory}/module-info.class" encoding="ISO-8859-1"
                                   match="\A(\xCA\xFE\xBA\xBE\x00{3})A" replace="\1="/>
                  </target>
                </configuration>
              </execution>
              <!-- A module that carries copies of libraries turns this step on, and names their jars in synod.relocated. -->
              <execution>
                <id>relocate-libraries</id>
                <phase>${synod.phase.relocation}</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <skip>${maven.main.skip}</skip>
                  <target>
                    <ant antfile="${maven.multiModuleProjectDirectory}/.mvn/relocate.xml" inheritRefs="true">
                      <property name="classes" value="${project.build.outputDirectory}"/>
                      <property name="work" value="${project.build.directory}/relocation"/>
                      <property name="libraries" value="${synod.relocated}"/>
                    </ant>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Huge pages save a JVM of tests about a tenth of its time. Where they are turned off, the JVM would only warn. -->
    <profile>
      <id>huge-pages</id>
      <activation>
        <file>
          <exists>/sys/kernel/mm/transparent_hugepage/enabled</exists>
        </file>
      </activation>
      <properties>
        <synod.test.pages>-XX:+UseTransparentHugePages -Xlog:pagesize=off</synod.test.pages>
      </properties>
    </profile>

    <!-- Compiles and packages, and checks nothing: for the launcher, the images, and those who only want the library. -->
    <profile>
      <id>quick</id>
      <properties>
        <skipITs>true</skipITs>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testResources</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Compiles nothing and makes no archive, but takes those that a build has just left. ".ci/run" uses it after "mvn verify". -->
    <profile>
      <id>compiled</id>
      <properties>
        <maven.main.skip>true</maven.main.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <!-- The step stays in its phase, because only then does Maven give other modules the classes of these tests. -->
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <skip>true</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!--
      This profile adds what a release has: all archives, sources and Javadoc of the library, and a bill of materials in each
      service. Scripts make these by "mvn -DskipTests package" or "install", so that property implies this profile.
    -->
    <profile>
      <id>release</id>
      <activation>
        <property>
          <name>skipTests</name>
        </property>
      </activation>
      <properties>
        <synod.jar.excludes>nothing</synod.jar.excludes>
        <synod.phase.bill-of-materials>prepare-package</synod.phase.bill-of-materials>
        <synod.phase.documentation>verify</synod.phase.documentation>
      </properties>
    </profile>
    <!-- The slow tier: the linters, and only the tests with the tag "slow". CI runs it after a plain "mvn verify". -->
    <profile>
      <id>slow</id>
      <properties>
        <synod.phase.rules>verify</synod.phase.rules>
        <synod.phase.lint>pre-integration-test</synod.phase.lint>
        <synod.test.left-out>long</synod.test.left-out>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <groups>slow</groups>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- A test that is named by -Dtest runs, whichever tier it belongs to. -->
    <profile>
      <id>named-unit-test</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <synod.test.left-out>nothing</synod.test.left-out>
      </properties>
    </profile>
    <!--
      The long tier: a release, with every test. Modules have their part of it in profiles of the same name. Naming an area by
      -Dgroups implies it.
    -->
    <profile>
      <id>long</id>
      <activation>
        <property>
          <name>groups</name>
        </property>
      </activation>
      <modules>
        <module>tools/system-tests/boot-4.0</module>
        <module>tools/system-tests/samples</module>
        <module>tools/system-tests/samples/boot-3.5</module>
        <module>tools/system-tests/samples/kafka-streams</module>
        <module>tools/system-tests/samples/kotlin</module>
        <module>tools/system-tests/samples/module-path</module>
      </modules>
      <properties>
        <synod.jar.excludes>nothing</synod.jar.excludes>
        <synod.test.left-out>nothing</synod.test.left-out>
        <synod.phase.rules>verify</synod.phase.rules>
        <synod.phase.lint>pre-integration-test</synod.phase.lint>
        <synod.phase.bill-of-materials>prepare-package</synod.phase.bill-of-materials>
        <synod.phase.documentation>verify</synod.phase.documentation>
      </properties>
    </profile>
    <!-- For tools/benchmarks/peers/run: nobody else needs the artifacts of the peers. -->
    <profile>
      <id>peers</id>
      <modules>
        <module>tools/benchmarks/peers</module>
      </modules>
    </profile>
  </profiles>
</project>
