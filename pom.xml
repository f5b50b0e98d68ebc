<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.grapevine</groupId>
  <artifactId>grapevine</artifactId>
  <version>0.1.0</version>
  <packaging>jar</packaging>
  <name>Grapevine</name>
  <description>A replicated in-memory cache with Redis, HTTP and Java interfaces.</description>
  <!-- A placeholder until the project has a public address. A release takes all its addresses from this one: docs/contributing/RELEASING.md -->
  <url>https://grapevine.example</url>
  <inceptionYear>2026</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The authors of Grapevine</name>
    </developer>
  </developers>
  <scm>
    <connection>scm:git:${project.url}.git</connection>
    <url>${project.url}</url>
  </scm>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>

    <vertx.version>5.2.5</vertx.version>
    <vertx-web.version>5.2.3</vertx-web.version>
    <!-- The same as that of Vert.x, for the native transports. -->
    <netty.version>4.2.22.Final</netty.version>
    <jackson.version>2.23.1</jackson.version>
    <micrometer.version>1.18.1</micrometer.version>
    <picocli.version>4.7.7</picocli.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <hash4j.version>0.31.0</hash4j.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <commons-rng.version>1.7</commons-rng.version>
    <caffeine.version>3.3.1</caffeine.version>
    <guava.version>33.8.0-jre</guava.version>
    <nimbus.version>10.11.1</nimbus.version>
    <luaj.version>3.0.1</luaj.version>
    <microraft.version>0.9</microraft.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <archunit.version>1.5.1</archunit.version>
    <jmh.version>1.37</jmh.version>
    <!-- The model of Kubernetes 1.36. -->
    <kubernetes.version>27.0.1</kubernetes.version>
    <!-- The model of the Prometheus Operator's objects; from 8 on it is for Jackson 3. -->
    <fabric8.version>7.9.0</fabric8.version>
    <!-- The last version that runs on Java 17. -->
    <errorprone.version>2.42.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <!-- .ci/release/build uses these two for the integrations as well. -->
    <source-plugin.version>3.4.0</source-plugin.version>
    <javadoc-plugin.version>3.12.0</javadoc-plugin.version>

    <output.directory>${project.basedir}/target</output.directory>
    <test.sources>src/test/java</test.sources>
    <test.classes>${project.build.directory}/test-classes</test.classes>

    <!-- The profile "all" changes these four. -->
    <tests.later>${tests.long}</tests.later>
    <tests.scope>quick</tests.scope>
    <tests.excludedTags>slow</tests.excludedTags>
    <!-- The tests with processes that mvn verify runs. -->
    <tests.integration>**/ThreeNodesIT.java</tests.integration>
    <!-- Simulated clusters fill two cores with short-lived objects: the collector with the least work of its own, and a large young generation.
      The second compiler would take more time than its code saves, as most classes run for seconds, and mutants are loaded anew.
      Huge pages, which only Linux has, save about 7 % of the processor time. The bytecode is verified in the processes of nodes, not in each JVM of tests. -->
    <tests.jvmOptions>
      -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=160m -XX:-UsePerfData -Xms512m -Xmn256m
      -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=error -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote
      -Dio.netty.iouring.pollAddMultishotEnabled=false
    </tests.jvmOptions>
    <!-- The unit tests that take long. With -Dall, they run beside the tests with processes, which mostly wait. -->
    <tests.long>
      **/Bench*Test.java,
      **/EvictionTest.java,
      **/FullDisk*Test.java,
      **/HttpAllocationLaws.java,
      **/LintTest.java,
      **/Maintenance*.java,
      **/MutantsLaws.java,
      **/*MutationLaws.java,
      **/TransferRateTest.java
    </tests.long>
    <!-- Simulations that run for minutes in CI. With -Dall, they get JVMs with the second compiler, which makes them
      two to three times faster. -->
    <tests.optimized>
      **/crdt/OrMapLaws.java,
      **/crdt/SmallScopeLaws.java,
      **/node/*Laws.java,
      **/node/*Scenario.java,
      **/races/*Laws.java,
      **/strong/sim/*Laws.java,
      **/strong/sim/*Scenario.java,
      **/ChaosLaws.java,
      **/HitRatesLaws.java,
      **/LargeClustersLaws.java,
      **/OldValuesLaws.java,
      **/RareFaultsScenario.java,
      **/RegionsLaws.java,
      **/RemovedValuesLaws.java,
      **/RosterLaws.java,
      **/RunStatsScenario.java,
      **/TypedValueLaws.java
    </tests.optimized>
    <!-- .ci/run sets these three, because it runs the simulations in the time that the other tests leave idle. -->
    <tests.optimized.skip>${skipTests}</tests.optimized.skip>
    <tests.unitForks>2C</tests.unitForks>
    <tests.integrationForks>4</tests.integrationForks>
    <skipTests>false</skipTests>
    <deb.skip>true</deb.skip>
    <!-- Failsafe does not look at -DskipTests by itself. -->
    <skipITs>${skipTests}</skipITs>
    <exec.mainClass>io.grapevine.tools.commands.Main</exec.mainClass>
    <exec.args>run conf/node-1.json conf/node-2.json conf/node-3.json</exec.args>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- Decision 1: Java 17, Vert.x and few libraries. Most machines have Java 17. Map, replication and membership are our own code. For everything
       else we take a well-kept library where there is one:
       Vert.x 5: event loops, pipelining, HTTP/2 in clear text. Its clustering is not used: membership is part of the product.
       Jackson 2: its tree keeps all digits of a number, says where JSON is broken, and can refuse duplicate keys. Jackson 3, which a Vert.x
         profile adds on newer JDKs, is excluded, so there is one JSON library.
       Micrometer: Prometheus text with histograms, without a server of its own.
       SLF4J, Logback: Vert.x and Netty log through SLF4J. Only the standalone jar brings Logback.
       hash4j: PolymurHash 2.0: a keyed 64-bit hash with a proven bound on collisions.
       Caffeine: holds copies of other servers' values.
       Guava: SipHash, because a message authentication code should not be home-made; numeric addresses, which Java itself parses without a
         name look-up only from 22 on. Its own dependencies stay, because other libraries of a program expect Guava whole.
       MicroRaft: elections and log replication for strong keys, because consensus should not be home-made either. Threads, clock, network and
         storage are ours to supply, so the simulator runs the same code as a node.
       The package access says why Nimbus. -->
  <dependencies>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-core</artifactId>
      <version>${vertx.version}</version>
      <exclusions>
        <!-- From Java 21 on, Vert.x brings Jackson 3, too. -->
        <exclusion>
          <groupId>tools.jackson.core</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-web</artifactId>
      <version>${vertx-web.version}</version>
      <exclusions>
        <!-- As above. -->
        <exclusion>
          <groupId>tools.jackson.core</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Named here, because dependencyManagement does not reach the programs that embed a node: they would get the version of Vert.x. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- Dates and Optional in values that are JSON. -->
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jsr310</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jdk8</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
      <version>${micrometer.version}</version>
    </dependency>
    <!-- Faster sockets for a node that runs by itself (docs/contributing/decisions/0019). -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-io_uring</artifactId>
      <version>${netty.version}</version>
      <classifier>linux-x86_64</classifier>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-io_uring</artifactId>
      <version>${netty.version}</version>
      <classifier>linux-aarch_64</classifier>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <version>${netty.version}</version>
      <classifier>linux-x86_64</classifier>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <version>${netty.version}</version>
      <classifier>linux-aarch_64</classifier>
      <optional>true</optional>
    </dependency>
    <!-- Cheaper TLS handshakes for a node that runs by itself. The exclusions leave out macOS and Windows. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-tcnative-boringssl-static</artifactId>
      <classifier>linux-x86_64</classifier>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>io.netty</groupId>
          <artifactId>netty-tcnative-boringssl-static</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-tcnative-boringssl-static</artifactId>
      <classifier>linux-aarch_64</classifier>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>io.netty</groupId>
          <artifactId>netty-tcnative-boringssl-static</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${picocli.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <version>${logback.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.dynatrace.hash4j</groupId>
      <artifactId>hash4j</artifactId>
      <version>${hash4j.version}</version>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
      <version>${hdrhistogram.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-rng-sampling</artifactId>
      <version>${commons-rng.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <version>${guava.version}</version>
    </dependency>
    <!-- Holds the copies of what other servers have (sources). It brings nothing else. -->
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
      <version>${caffeine.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Verifies signed tokens (access.issuers). It brings nothing else. -->
    <dependency>
      <groupId>com.nimbusds</groupId>
      <artifactId>nimbus-jose-jwt</artifactId>
      <version>${nimbus.version}</version>
    </dependency>
    <!-- The Raft log of strong keys (redis.oneWriter, redis.atomic). It needs only SLF4J. -->
    <dependency>
      <groupId>io.microraft</groupId>
      <artifactId>microraft</artifactId>
      <version>${microraft.version}</version>
    </dependency>
    <!-- Only the sources of earlier releases need it, which the upgrade tests compile. -->
    <dependency>
      <groupId>org.luaj</groupId>
      <artifactId>luaj-jse</artifactId>
      <version>${luaj.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>${jspecify.version}</version>
    </dependency>

    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-junit5</artifactId>
      <version>${vertx.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-web-client</artifactId>
      <version>${vertx-web.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>${assertj.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <version>${awaitility.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kubernetes</groupId>
      <artifactId>client-java-api</artifactId>
      <version>${kubernetes.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>openshift-model-monitoring</artifactId>
      <version>${fabric8.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <version>${archunit.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Encrypts in the JVMs of tests, see testkit.NativeCrypto. -->
    <dependency>
      <groupId>org.conscrypt</groupId>
      <artifactId>conscrypt-openjdk-uber</artifactId>
      <version>2.10.0</version>
      <scope>test</scope>
    </dependency>
    <!-- What the benchmarks compare with. -->
    <dependency>
      <groupId>org.apache.hadoop</groupId>
      <artifactId>hadoop-common</artifactId>
      <version>3.5.0</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Calls ISA-L, which is written in C and assembly language. -->
    <dependency>
      <groupId>net.java.dev.jna</groupId>
      <artifactId>jna</artifactId>
      <version>5.19.1</version>
      <scope>test</scope>
    </dependency>
    <!-- Two clients of Redis, which have to work with the Redis port. -->
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
      <version>8.0.2</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.lettuce</groupId>
      <artifactId>lettuce-core</artifactId>
      <version>7.9.0.RELEASE</version>
      <scope>test</scope>
    </dependency>
    <!-- A test compiles the benchmarks; the profile bench runs them. Never in the jar: GPL with the class path exception. -->
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <version>${jmh.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <directory>${output.directory}</directory>
    <testSourceDirectory>${test.sources}</testSourceDirectory>
    <testOutputDirectory>${test.classes}</testOutputDirectory>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>false</filtering>
        <excludes>
          <exclude>grapevine.properties</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes>
          <include>grapevine.properties</include>
        </includes>
      </resource>
      <resource>
        <directory>${project.basedir}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <!-- .ci/format runs it, and chooses the files. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.5.0</version>
        <configuration>
          <java>
            <includes>
              <include>src/**/*.java</include>
            </includes>
            <palantirJavaFormat>
              <version>2.89.0</version>
            </palantirJavaFormat>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <id>versions</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <bannedDependencies>
                  <excludes>
                    <exclude>tools.jackson.core</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-classfile,-serial,-requires-automatic</arg>
            <!-- Texts are put together by plain calls: a node starts earlier when the JVM has no code of its own to make for each place. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
          <proc>none</proc>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <argLine>${tests.jvmOptions}</argLine>
          <excludedGroups>${tests.excludedTags}</excludedGroups>
          <!-- Some tests wait for real time, so there are more JVMs than cores. -->
          <forkCount>${tests.unitForks}</forkCount>
          <!-- So the simulator and the tests of the Redis port, which take longest, do not come last. -->
          <runOrder>reversealphabetical</runOrder>
          <includes>
            <include>**/*Test.java</include>
            <include>**/*Laws.java</include>
            <include>**/*Scenario.java</include>
          </includes>
          <!-- What takes long runs with -Dall. -->
          <excludes>
            <exclude>${tests.later}</exclude>
            <!-- ArchitectureTest runs these in one JVM. -->
            <exclude>**/arch/CoreWallTest.java, **/arch/GateTest.java, **/arch/LayersTest.java, **/arch/ShapeTest.java</exclude>
          </excludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <!-- The shade plugin replaces this jar, and must not find its own result there in the next build. -->
          <forceCreation>true</forceCreation>
          <!-- How a program logs is its own affair. -->
          <excludes>
            <exclude>META-INF/services/ch.qos.logback.classic.spi.Configurator</exclude>
          </excludes>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>io.grapevine</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.9.0</version>
        <executions>
          <!-- For the image, whose disk is read-only: elsewhere Netty unpacks them when it starts. -->
          <execution>
            <id>native-libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeGroupIds>io.netty</includeGroupIds>
              <includes>META-INF/native/*.so</includes>
              <outputDirectory>${project.build.directory}/native</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <configuration>
          <!-- The jar that runs by itself, target/grapevine.jar, beside the plain one for programs that embed a node. -->
          <shadedArtifactAttached>true</shadedArtifactAttached>
          <shadedClassifierName>standalone</shadedClassifierName>
          <finalName>grapevine</finalName>
          <createDependencyReducedPom>false</createDependencyReducedPom>
          <filters>
            <filter>
              <artifact>*:*</artifact>
              <excludes>
                <exclude>META-INF/*.SF</exclude>
                <exclude>META-INF/*.DSA</exclude>
                <exclude>META-INF/*.RSA</exclude>
                <exclude>META-INF/MANIFEST.MF</exclude>
                <exclude>module-info.class</exclude>
                <exclude>META-INF/versions/*/module-info.class</exclude>
              </excludes>
            </filter>
          </filters>
          <transformers>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
            <!-- The one before leaves out those of all jars, ours as well. -->
            <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
              <resource>META-INF/LICENSE</resource>
              <file>LICENSE</file>
            </transformer>
            <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
              <resource>META-INF/THIRD-PARTY-NOTICES.txt</resource>
              <file>THIRD-PARTY-NOTICES.txt</file>
            </transformer>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer">
              <addHeader>false</addHeader>
            </transformer>
            <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
              <resource>META-INF/services/ch.qos.logback.classic.spi.Configurator</resource>
              <file>src/main/resources/META-INF/services/ch.qos.logback.classic.spi.Configurator</file>
            </transformer>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
              <mainClass>${exec.mainClass}</mainClass>
              <manifestEntries>
                <Multi-Release>true</Multi-Release>
                <Implementation-Version>${project.version}</Implementation-Version>
                <!-- Netty's sockets are written in C. -->
                <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
              </manifestEntries>
            </transformer>
          </transformers>
        </configuration>
        <executions>
          <execution>
            <id>standalone</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>3.6.1</version>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          <argLine>${tests.jvmOptions}</argLine>
          <!-- They mostly wait for processes. -->
          <forkCount>2</forkCount>
          <includes>
            <include>${tests.integration}</include>
          </includes>
          <!-- So the longest, the linter, the mutants, Redis clients, real faults and Kubernetes, do not come last. -->
          <runOrder>reversealphabetical</runOrder>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.6.4</version>
        <configuration>
          <mainClass>${exec.mainClass}</mainClass>
          <commandlineArgs>${exec.args}</commandlineArgs>
          <cleanupDaemonThreads>false</cleanupDaemonThreads>
        </configuration>
        <executions>
          <!-- The last lines of a run: what was not tested, and how to do it. -->
          <execution>
            <id>not-tested</id>
            <phase>verify</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <skip>${skipTests}</skip>
              <mainClass>io.grapevine.testkit.NotTested</mainClass>
              <classpathScope>test</classpathScope>
              <commandlineArgs>${tests.scope}</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>deb-files</id>
            <phase>package</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <skip>${deb.skip}</skip>
              <mainClass>io.grapevine.tools.commands.PackageFiles</mainClass>
              <commandlineArgs>${project.build.directory}/deb</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- target/grapevine.deb, for servers. -->
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <version>1.15</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>jdeb</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <skip>${deb.skip}</skip>
          <deb>${project.build.directory}/grapevine.deb</deb>
          <attach>false</attach>
          <changesEnabled>false</changesEnabled>
          <!-- The jar is packed already. -->
          <compression>none</compression>
          <dataSet>
            <data>
              <type>file</type>
              <src>${project.build.directory}/grapevine.jar</src>
              <mapper>
                <type>perm</type>
                <prefix>/usr/share/grapevine</prefix>
              </mapper>
            </data>
            <data>
              <type>file</type>
              <src>bin/grapevine</src>
              <mapper>
                <type>perm</type>
                <prefix>/usr/share/grapevine</prefix>
                <filemode>755</filemode>
              </mapper>
            </data>
            <data>
              <type>link</type>
              <linkName>/usr/bin/grapevine</linkName>
              <linkTarget>../share/grapevine/grapevine</linkTarget>
              <symlink>true</symlink>
            </data>
            <data>
              <type>file</type>
              <src>k8s/java.options</src>
              <mapper>
                <type>perm</type>
                <prefix>/usr/share/grapevine</prefix>
              </mapper>
            </data>
            <data>
              <type>file</type>
              <src>src/deb/grapevine.service</src>
              <mapper>
                <type>perm</type>
                <prefix>/usr/lib/systemd/system</prefix>
              </mapper>
            </data>
            <data>
              <type>file</type>
              <src>src/deb/node.json</src>
              <conffile>true</conffile>
              <mapper>
                <type>perm</type>
                <prefix>/etc/grapevine</prefix>
                <filemode>640</filemode>
              </mapper>
            </data>
            <data>
              <type>file</type>
              <src>src/deb/default</src>
              <dst>/etc/default/grapevine</dst>
              <conffile>true</conffile>
              <mapper>
                <type>perm</type>
                <filemode>640</filemode>
              </mapper>
            </data>
            <data>
              <type>file</type>
              <src>${project.build.directory}/deb/grapevine.bash</src>
              <dst>/usr/share/bash-completion/completions/grapevine</dst>
            </data>
            <data>
              <type>file</type>
              <src>${project.build.directory}/deb/grapevine.fish</src>
              <mapper>
                <type>perm</type>
                <prefix>/usr/share/fish/vendor_completions.d</prefix>
              </mapper>
            </data>
            <data>
              <type>file</type>
              <src>${project.build.directory}/deb/grapevine.1.gz</src>
              <mapper>
                <type>perm</type>
                <prefix>/usr/share/man/man1</prefix>
              </mapper>
            </data>
            <data>
              <type>files</type>
              <paths>
                <path>src/deb/copyright</path>
                <path>CHANGELOG.md</path>
                <path>THIRD-PARTY-NOTICES.txt</path>
              </paths>
              <dst>/usr/share/doc/grapevine</dst>
            </data>
          </dataSet>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- mvn verify -Dall: the tests that take long, too. -->
    <profile>
      <id>all</id>
      <activation>
        <property>
          <name>all</name>
        </property>
      </activation>
      <properties>
        <tests.later>${tests.long}, ${tests.optimized}</tests.later>
        <tests.scope>all</tests.scope>
        <tests.excludedTags/>
        <tests.integration>**/*IT.java, ${tests.long}</tests.integration>
        <deb.skip>false</deb.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>optimized</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <skipTests>${tests.optimized.skip}</skipTests>
                  <!-- Surefire deletes this directory at its end, and the unit tests may run at the same time. -->
                  <tempDir>surefire-optimized</tempDir>
                  <!-- With its default inlining, the compiler would take over a third of the CPU time. -->
                  <argLine>
                    ${tests.jvmOptions} -XX:TieredStopAtLevel=4
                    -XX:InlineSmallCode=500 -XX:FreqInlineSize=60 -XX:MaxInlineLevel=6
                  </argLine>
                  <!-- Most simulations have one thread, and never wait. -->
                  <forkCount>1C</forkCount>
                  <includes combine.self="override">
                    <include>${tests.optimized}</include>
                  </includes>
                  <excludes combine.self="override">
                    <exclude>${tests.long}</exclude>
                  </excludes>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <!-- More would only make each other time out: four keep two cores busy. -->
              <forkCount>${tests.integrationForks}</forkCount>
            </configuration>
          </plugin>
          <!-- Programs of others, built against what is installed. IntegrationsIT runs them beside the other tests. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-invoker-plugin</artifactId>
            <version>3.10.1</version>
            <executions>
              <execution>
                <goals>
                  <goal>install</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <skipInvocation>${skipTests}</skipInvocation>
              <projectsDirectory>${project.basedir}</projectsDirectory>
              <pomIncludes>
                <pomInclude>src/it/*/pom.xml</pomInclude>
                <!-- Artifacts of their own, with their tests. -->
                <pomInclude>integrations/*/pom.xml</pomInclude>
              </pomIncludes>
              <cloneProjectsTo>${project.build.directory}/it</cloneProjectsTo>
              <localRepositoryPath>${project.build.directory}/local-repository</localRepositoryPath>
              <settingsFile>src/it/settings.xml</settingsFile>
              <!-- Their tests mostly wait. -->
              <parallelThreads>4</parallelThreads>
              <mavenOpts>-XX:+UseSerialGC -XX:TieredStopAtLevel=1</mavenOpts>
              <properties>
                <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
              </properties>
              <goals>
                <goal>test</goal>
              </goals>
              <streamLogs>true</streamLogs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- mvn test -Dtest=ChaosLaws: a class that is named runs all of its tests. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <tests.excludedTags/>
      </properties>
    </profile>
    <!-- mvn verify -Dall -Dquick.jvm=/usr/lib/jvm/jdk-25/bin/java: the unit tests, but for the long ones, run on another JVM than all others. -->
    <profile>
      <id>quick-jvm</id>
      <activation>
        <property>
          <name>quick.jvm</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <jvm>${quick.jvm}</jvm>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- mvn package -Prelease: the jars with the sources and the Javadoc, which IDEs show and Maven Central asks for, and the SBOM. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>${source-plugin.version}</version>
            <executions>
              <execution>
                <id>sources</id>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc-libraries</id>
                <phase>process-classes</phase>
                <goals>
                  <goal>build-classpath</goal>
                </goals>
                <configuration>
                  <includeScope>compile</includeScope>
                  <outputProperty>javadoc.libraries</outputProperty>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>${javadoc-plugin.version}</version>
            <executions>
              <execution>
                <id>javadoc</id>
                <!-- Once there is a jar with the name of a module, the plugin wants all libraries to be modules. -->
                <phase>prepare-package</phase>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <!-- Only the API. JavadocTest derives it from the entry points, and says what to add or remove here. -->
              <sourceFileIncludes>
                <include>io/grapevine/Grapevine.java</include>
                <include>io/grapevine/access/AccessSettings.java</include>
                <include>io/grapevine/access/ClaimRule.java</include>
                <include>io/grapevine/access/IssuerSettings.java</include>
                <include>io/grapevine/access/LimitSettings.java</include>
                <include>io/grapevine/access/Permission.java</include>
                <include>io/grapevine/access/Right.java</include>
                <include>io/grapevine/access/SecretHash.java</include>
                <include>io/grapevine/access/TokenSettings.java</include>
                <include>io/grapevine/app/GrapevineNode.java</include>
                <include>io/grapevine/app/StartException.java</include>
                <include>io/grapevine/base/CacheFullException.java</include>
                <include>io/grapevine/base/LogUnavailableException.java</include>
                <include>io/grapevine/base/UnreadableValueException.java</include>
                <include>io/grapevine/blobs/Availability.java</include>
                <include>io/grapevine/blobs/Blob.java</include>
                <include>io/grapevine/blobs/BlobCondition.java</include>
                <include>io/grapevine/blobs/BlobException.java</include>
                <include>io/grapevine/blobs/BlobOptions.java</include>
                <include>io/grapevine/blobs/Blobs.java</include>
                <include>io/grapevine/blobs/ColumnCheck.java</include>
                <include>io/grapevine/blobs/Standing.java</include>
                <include>io/grapevine/cache/AckResult.java</include>
                <include>io/grapevine/cache/Acks.java</include>
                <include>io/grapevine/cache/AsyncCache.java</include>
                <include>io/grapevine/cache/AsyncLoader.java</include>
                <include>io/grapevine/cache/AtomicCondition.java</include>
                <include>io/grapevine/cache/AtomicMap.java</include>
                <include>io/grapevine/cache/AtomicPage.java</include>
                <include>io/grapevine/cache/AtomicResult.java</include>
                <include>io/grapevine/cache/AtomicValue.java</include>
                <include>io/grapevine/cache/BulkLoader.java</include>
                <include>io/grapevine/cache/Cache.java</include>
                <include>io/grapevine/cache/CacheEntry.java</include>
                <include>io/grapevine/cache/CacheStats.java</include>
                <include>io/grapevine/cache/ClientSession.java</include>
                <include>io/grapevine/cache/Codec.java</include>
                <include>io/grapevine/cache/CodecException.java</include>
                <include>io/grapevine/cache/CommandFailedException.java</include>
                <include>io/grapevine/cache/CommandReply.java</include>
                <include>io/grapevine/cache/DocumentPatch.java</include>
                <include>io/grapevine/cache/EntryEvent.java</include>
                <include>io/grapevine/cache/EntryListener.java</include>
                <include>io/grapevine/cache/HeldLock.java</include>
                <include>io/grapevine/cache/KeyPage.java</include>
                <include>io/grapevine/cache/LoadException.java</include>
                <include>io/grapevine/cache/LoadOptions.java</include>
                <include>io/grapevine/cache/LoadStats.java</include>
                <include>io/grapevine/cache/Loader.java</include>
                <include>io/grapevine/cache/LockHolder.java</include>
                <include>io/grapevine/cache/LockPage.java</include>
                <include>io/grapevine/cache/LockResult.java</include>
                <include>io/grapevine/cache/Locks.java</include>
                <include>io/grapevine/cache/Member.java</include>
                <include>io/grapevine/cache/MemberEvent.java</include>
                <include>io/grapevine/cache/MemberListener.java</include>
                <include>io/grapevine/cache/Members.java</include>
                <include>io/grapevine/cache/OneWriterException.java</include>
                <include>io/grapevine/cache/OutcomeUnknownException.java</include>
                <include>io/grapevine/cache/PatchException.java</include>
                <include>io/grapevine/cache/Precondition.java</include>
                <include>io/grapevine/cache/ReleasedCacheMethods.java</include>
                <include>io/grapevine/cache/SourceKeyException.java</include>
                <include>io/grapevine/cache/Subscription.java</include>
                <include>io/grapevine/cache/TypedCache.java</include>
                <include>io/grapevine/cache/UnavailableException.java</include>
                <include>io/grapevine/cache/WriteOptions.java</include>
                <include>io/grapevine/cache/WriteResult.java</include>
                <include>io/grapevine/cache/WrongTypeException.java</include>
                <include>io/grapevine/config/AtomicConfig.java</include>
                <include>io/grapevine/config/BlobsConfig.java</include>
                <include>io/grapevine/config/CacheConfig.java</include>
                <include>io/grapevine/config/CacheEvictionPolicy.java</include>
                <include>io/grapevine/config/ConfigException.java</include>
                <include>io/grapevine/config/ConfigReader.java</include>
                <include>io/grapevine/config/DiskConfig.java</include>
                <include>io/grapevine/config/EvictionPolicy.java</include>
                <include>io/grapevine/config/FullLogPolicy.java</include>
                <include>io/grapevine/config/GossipConfig.java</include>
                <include>io/grapevine/config/HostPort.java</include>
                <include>io/grapevine/config/HttpConfig.java</include>
                <include>io/grapevine/config/LogConfig.java</include>
                <include>io/grapevine/config/NodeConfig.java</include>
                <include>io/grapevine/config/NodeConfigBuilder.java</include>
                <include>io/grapevine/config/RedisConfig.java</include>
                <include>io/grapevine/config/Secret.java</include>
                <include>io/grapevine/config/SourceConfig.java</include>
                <include>io/grapevine/config/StrongConfig.java</include>
                <include>io/grapevine/config/TlsConfig.java</include>
                <include>io/grapevine/config/WhenStale.java</include>
                <include>io/grapevine/config/WithoutQuorum.java</include>
              </sourceFileIncludes>
              <!-- All other classes are read in compiled form. Otherwise the design notes of the packages would be shown, and Javadoc 17 would fail at types that
                are nested in records without a page. -->
              <additionalOptions>
                <option>-sourcepath '${project.build.outputDirectory}'</option>
                <option>-classpath '${project.build.outputDirectory}${path.separator}${javadoc.libraries}'</option>
              </additionalOptions>
              <use>false</use>
              <!-- A comment need not repeat the name. -->
              <doclint>all,-missing</doclint>
              <notimestamp>true</notimestamp>
              <bottom>Apache License 2.0</bottom>
            </configuration>
          </plugin>
          <!-- target/bom.json: the libraries of the standalone jar. -->
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <executions>
              <execution>
                <id>sbom</id>
                <phase>package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <projectType>application</projectType>
              <outputFormat>json</outputFormat>
              <skipAttach>true</skipAttach>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- mvn package -Pdeb: a package for servers, too. docs/INSTALL.md says how to install it. -->
    <profile>
      <id>deb</id>
      <properties>
        <deb.skip>false</deb.skip>
      </properties>
    </profile>
    <!-- -Dmaven.test.skip leaves no classes that could tell what was not tested. -->
    <profile>
      <id>without-tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
        </property>
      </activation>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <!-- Error Prone and NullAway for all sources, which one compiler reads at once. It writes no classes. LintTest runs it. -->
    <profile>
      <id>lint</id>
      <properties>
        <test.sources>src</test.sources>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <skipMain>true</skipMain>
              <testIncludes>
                <testInclude>main/java/**/*.java</testInclude>
                <testInclude>test/java/**/*.java</testInclude>
              </testIncludes>
              <!-- A process of its own gets the options that Error Prone needs. -->
              <fork>true</fork>
              <executable>${java.home}/bin/javac</executable>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
              <compilerArgs combine.children="append">
                <!-- Only here, because newer compilers have newer warnings. -->
                <arg>-Werror</arg>
                <!-- With less inlining, the second compiler saves a fifth of the CPU time. -->
                <arg>-J-XX:InlineSmallCode=500</arg>
                <arg>-J-XX:FreqInlineSize=60</arg>
                <arg>-J-XX:MaxInlineLevel=6</arg>
                <arg>-J-XX:+UseSerialGC</arg>
                <arg>-J-Xms1g</arg>
                <arg>-J-Xmn700m</arg>
                <arg>-J-XX:+IgnoreUnrecognizedVMOptions</arg>
                <arg>-J-XX:+UseTransparentHugePages</arg>
                <arg>-J-Xlog:pagesize=error</arg>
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
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>--should-stop=ifNoError=FLOW</arg>
                <!-- One line for javac: each line break is in a comment, beside the reason for what follows. -->
                <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/generated-test-sources/.* <!--
                  Null where no @Nullable allows it is an error.
                  -->-Xep:NullAway:ERROR <!--
                  -->-XepOpt:NullAway:OnlyNullMarked=true <!--
                  -->-XepOpt:NullAway:HandleTestAssertionLibraries=true <!--
                  -->-XepOpt:NullAway:KnownInitializers=io.vertx.core.VerticleBase.start <!--
                  -->-XepOpt:NullAway:ExcludedFieldAnnotations=org.junit.jupiter.params.Parameter <!--
                  Readers know that * binds closer than a shift, and AND closer than OR.
                  -->-Xep:OperatorPrecedence:OFF <!--
                  HTTP methods and versions are constants of Netty; tests ask for the same object.
                  -->-Xep:ReferenceEquality:OFF <!--
                  Metrics are of type double.
                  -->-Xep:LongDoubleConversion:OFF <!--
                  Counters are arrays with an index for each constant.
                  -->-Xep:EnumOrdinal:OFF <!--
                  A comment need not repeat the name: often a @param or @throws is all there is to add.
                  -->-Xep:MissingSummary:OFF <!--
                  Netty's handlers see how a write or a close ends; timers are never cancelled.
                  -->-Xep:FutureReturnValueIgnored:OFF <!--
                  Empty parts at the end of a list mean nothing.
                  -->-Xep:StringSplitter:OFF <!--
                  Addresses are numbers, never names with several addresses.
                  -->-Xep:AddressSelection:OFF <!--
                  Mutants quote source lines as they are.
                  -->-Xep:StringConcatToTextBlock:OFF <!--
                  A continue shows that a loop has no body on purpose.
                  -->-Xep:RedundantControlFlow:OFF <!--
                  Netty's AsciiString and lambdas have no annotation that says they cannot change.
                  -->-Xep:ImmutableEnumChecker:OFF <!--
                  Each volatile field has one writer, or a lock for writing.
                  -->-Xep:NonAtomicVolatileUpdate:OFF <!--
                  Internal methods may say that a map is sorted or that a list can be given a capacity.
                  -->-Xep:NonApiType:OFF <!--
                  tools.commands.Terminal asks Console.isTerminal, which Java 17 does not have.
                  -->-Xep:SystemConsoleNull:OFF <!--
                  Deprecated methods have their callers in other programs.
                  -->-Xep:InlineMeSuggester:OFF <!--
                  The library for tokens takes java.util.Date.
                  -->-Xep:JavaUtilDate:OFF <!--
                  Benchmarks use JMX with processes that they started, and concurrent maps from one thread.
                  -->-Xep:BanJNDI:OFF -Xep:UnnecessaryAsync:OFF <!--
                  Libraries that no source here uses. Each check takes time, whether it can find something or not.
                  -->-Xep:ASTHelpersSuggestions:OFF -Xep:AndroidInjectionBeforeSuper:OFF -Xep:AssistedInjectAndInjectOnSameConstructor:OFF <!--
                  -->-Xep:AutoValueBoxedValues:OFF -Xep:AutoValueBuilderDefaultsInConstructor:OFF -Xep:AutoValueConstructorOrderChecker:OFF <!--
                  -->-Xep:AutoValueFinalMethods:OFF -Xep:AutoValueImmutableFields:OFF -Xep:AutoValueSubclassLeaked:OFF -Xep:BugPatternNaming:OFF <!--
                  -->-Xep:BundleDeserializationCast:OFF -Xep:CloseableProvides:OFF -Xep:DaggerProvidesNull:OFF -Xep:DirectInvocationOnMock:OFF <!--
                  -->-Xep:DoNotMock:OFF -Xep:DoNotMockAutoValue:OFF -Xep:EmptySetMultibindingContributions:OFF -Xep:FloggerArgumentToString:OFF <!--
                  -->-Xep:FloggerFormatString:OFF -Xep:FloggerLogString:OFF -Xep:FloggerLogVarargs:OFF -Xep:FloggerPerWithoutRateLimit:OFF <!--
                  -->-Xep:FloggerSplitLogStatement:OFF -Xep:FloggerStringConcatenation:OFF -Xep:FragmentInjection:OFF <!--
                  -->-Xep:FragmentNotInstantiable:OFF -Xep:FuzzyEqualsShouldNotBeUsedInEqualsMethod:OFF -Xep:GuiceAssistedInjectScoping:OFF <!--
                  -->-Xep:GuiceAssistedParameters:OFF -Xep:GuiceInjectOnFinalField:OFF -Xep:GuiceNestedCombine:OFF <!--
                  -->-Xep:InjectInvalidTargetingOnScopingAnnotation:OFF -Xep:InjectMoreThanOneScopeAnnotationOnClass:OFF <!--
                  -->-Xep:InjectOnConstructorOfAbstractClass:OFF -Xep:InjectOnMemberAndConstructor:OFF <!--
                  -->-Xep:InjectScopeAnnotationOnInterfaceOrAbstractClass:OFF -Xep:InjectedConstructorAnnotations:OFF -Xep:IsLoggableTagLength:OFF <!--
                  -->-Xep:JUnit3FloatingPointComparisonWithoutDelta:OFF -Xep:JUnit3TestNotRun:OFF -Xep:JUnit4ClassAnnotationNonStatic:OFF <!--
                  -->-Xep:JUnit4ClassUsedInJUnit3:OFF -Xep:JUnit4EmptyMethods:OFF -Xep:JUnit4SetUpNotRun:OFF -Xep:JUnit4TearDownNotRun:OFF <!--
                  -->-Xep:JUnit4TestNotRun:OFF -Xep:JUnit4TestsNotRunWithinEnclosed:OFF -Xep:JUnitParameterMethodNotFound:OFF <!--
                  -->-Xep:JavaxInjectOnAbstractMethod:OFF -Xep:JavaxInjectOnFinalField:OFF -Xep:JodaConstructors:OFF <!--
                  -->-Xep:JodaDateTimeConstants:OFF -Xep:JodaDurationWithMillis:OFF -Xep:JodaInstantWithMillis:OFF -Xep:JodaNewPeriod:OFF <!--
                  -->-Xep:JodaPlusMinusLong:OFF -Xep:JodaTimeConverterManager:OFF -Xep:JodaToSelf:OFF -Xep:JodaWithDurationAddedLong:OFF <!--
                  -->-Xep:LiteByteStringUtf8:OFF -Xep:LiteEnumValueOf:OFF -Xep:LiteProtoToString:OFF -Xep:MemoizeConstantVisitorStateLookups:OFF <!--
                  -->-Xep:MisformattedTestData:OFF -Xep:MislabeledAndroidString:OFF -Xep:MisplacedScopeAnnotations:OFF <!--
                  -->-Xep:MissingRefasterAnnotation:OFF -Xep:MissingTestCall:OFF -Xep:MixedDescriptors:OFF -Xep:MockIllegalThrows:OFF <!--
                  -->-Xep:MockNotUsedInProduction:OFF -Xep:MockitoUsage:OFF -Xep:MoreThanOneInjectableConstructor:OFF <!--
                  -->-Xep:OverlappingQualifierAndScopeAnnotation:OFF -Xep:OverridesGuiceInjectableMethod:OFF <!--
                  -->-Xep:OverridesJavaxInjectableMethod:OFF -Xep:ParametersButNotParameterized:OFF -Xep:ParcelableCreator:OFF <!--
                  -->-Xep:PrivateSecurityContractProtoAccess:OFF -Xep:ProtoBuilderReturnValueIgnored:OFF -Xep:ProtoDurationGetSecondsGetNano:OFF <!--
                  -->-Xep:ProtoStringFieldReferenceEquality:OFF -Xep:ProtoTimestampGetSecondsGetNano:OFF -Xep:ProtoTruthMixedDescriptors:OFF <!--
                  -->-Xep:ProtocolBufferOrdinal:OFF -Xep:ProvidesMethodOutsideOfModule:OFF -Xep:QualifierOrScopeOnInjectMethod:OFF <!--
                  -->-Xep:RectIntersectReturnValueIgnored:OFF -Xep:RobolectricShadowDirectlyOn:OFF -Xep:RuleNotRun:OFF <!--
                  -->-Xep:RxReturnValueIgnored:OFF -Xep:SetUnrecognized:OFF -Xep:StaticMockMember:OFF -Xep:SwigMemoryLeak:OFF <!--
                  -->-Xep:TestParametersNotInitialized:OFF -Xep:TheoryButNoTheories:OFF -Xep:TruthAssertExpected:OFF -Xep:TruthConstantAsserts:OFF <!--
                  -->-Xep:TruthGetOrDefault:OFF -Xep:TruthIncompatibleType:OFF -Xep:UnnecessaryMethodInvocationMatcher:OFF -Xep:UseBinds:OFF <!--
                  -->-Xep:WakelockReleasedDangerously:OFF -Xep:WrongOneof:OFF <!--
                  The same for annotations of Error Prone, programs like it, and the assertions of JUnit and Guava.
                  -->-Xep:AssertEqualsArgumentOrderChecker:OFF -Xep:AssertThrowsMultipleStatements:OFF -Xep:AsyncCallableReturnsNull:OFF <!--
                  -->-Xep:AsyncFunctionReturnsNull:OFF -Xep:CacheLoaderNull:OFF -Xep:ChainedAssertionLosesContext:OFF <!--
                  -->-Xep:CheckNotNullMultipleTimes:OFF -Xep:CompatibleWithAnnotationMisuse:OFF -Xep:CompileTimeConstant:OFF <!--
                  -->-Xep:DistinctVarargsChecker:OFF -Xep:DoNotClaimAnnotations:OFF -Xep:ExpensiveLenientFormatString:OFF <!--
                  -->-Xep:ExtendingJUnitAssert:OFF -Xep:FloatingPointAssertionWithinEpsilon:OFF -Xep:ForOverride:OFF <!--
                  -->-Xep:FormatStringAnnotation:OFF -Xep:FutureTransformAsync:OFF -Xep:FuturesGetCheckedIllegalExceptionType:OFF <!--
                  -->-Xep:GuardedBy:OFF -Xep:Immutable:OFF -Xep:ImmutableAnnotationChecker:OFF -Xep:IncompatibleArgumentType:OFF <!--
                  -->-Xep:InjectOnBugCheckers:OFF -Xep:InlineMeInliner:OFF -Xep:InlineMeValidator:OFF -Xep:JUnitAssertSameCheck:OFF <!--
                  -->-Xep:JUnitIncompatibleType:OFF -Xep:LenientFormatStringValidation:OFF -Xep:MultimapKeys:OFF <!--
                  -->-Xep:MustBeClosedChecker:OFF -Xep:NonFinalCompileTimeConstant:OFF -Xep:PreconditionsCheckNotNullRepeated:OFF <!--
                  -->-Xep:PreconditionsInvalidPlaceholder:OFF -Xep:PreferInstanceofOverGetKind:OFF -Xep:RestrictedApi:OFF <!--
                  -->-Xep:ShouldHaveEvenArgs:OFF -Xep:ThrowIfUncheckedKnownChecked:OFF -Xep:ThrowIfUncheckedKnownUnchecked:OFF <!--
                  -->-Xep:TreeToString:OFF -Xep:WithSignatureDiscouraged:OFF <!--
                  No comment repeats the name of a parameter before its argument.
                  -->-Xep:ParameterName:OFF <!--
                  NullAway finds what these two would.
                  -->-Xep:DereferenceWithNullBranch:OFF -Xep:NullArgumentForNonNullParameter:OFF</arg>
              </compilerArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- What single steps of the core cost, in place of the tests; docs/contributing/BENCHMARKS.md has the command. -->
    <profile>
      <id>bench</id>
      <properties>
        <test.sources>src/jmh/java</test.sources>
        <test.classes>${project.build.directory}/jmh-classes</test.classes>
        <jmh.args/>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.openjdk.jmh</groupId>
          <artifactId>jmh-generator-annprocess</artifactId>
          <version>${jmh.version}</version>
          <scope>test</scope>
        </dependency>
        <!-- Has the Reed-Solomon coder of Backblaze. -->
        <dependency>
          <groupId>com.github.l42111996</groupId>
          <artifactId>kcp-fec</artifactId>
          <version>1.5</version>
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
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <proc>full</proc>
                  <annotationProcessorPaths combine.children="append">
                    <path>
                      <groupId>org.openjdk.jmh</groupId>
                      <artifactId>jmh-generator-annprocess</artifactId>
                      <version>${jmh.version}</version>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <configuration>
              <executable>java</executable>
              <classpathScope>test</classpathScope>
              <commandlineArgs>-cp %classpath org.openjdk.jmh.Main ${jmh.args}</commandlineArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Grapevine beside others; docs/contributing/BENCHMARKS.md has the commands. -->
    <profile>
      <id>compare</id>
      <properties>
        <compare.args>--help</compare.args>
        <compare.jvm/>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <configuration>
              <executable>java</executable>
              <classpathScope>test</classpathScope>
              <commandlineArgs>${compare.jvm} -cp %classpath io.grapevine.compare.Compare ${compare.args}</commandlineArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The other products of the benchmark "embedded". No other build downloads them. -->
    <profile>
      <id>peers</id>
      <dependencies>
        <dependency>
          <groupId>com.hazelcast</groupId>
          <artifactId>hazelcast</artifactId>
          <version>5.7.0</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.infinispan</groupId>
          <artifactId>infinispan-core</artifactId>
          <version>16.3.1</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- Coverage-guided runs; docs/contributing/TESTING.md has the command. -->
    <profile>
      <id>fuzz</id>
      <properties>
        <fuzz.seconds>60</fuzz.seconds>
      </properties>
      <dependencies>
        <dependency>
          <groupId>com.code-intelligence</groupId>
          <artifactId>jazzer</artifactId>
          <version>0.30.0</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <configuration>
              <executable>java</executable>
              <classpathScope>test</classpathScope>
              <commandlineArgs>-Xmx1g -cp %classpath io.grapevine.testkit.FuzzRun ${fuzz.target} ${fuzz.seconds}</commandlineArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
