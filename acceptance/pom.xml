<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.tapdb</groupId>
    <artifactId>tapdb</artifactId>
    <version>0.10.0</version>
  </parent>

  <artifactId>tapdb-acceptance</artifactId>
  <name>TapDB acceptance</name>
  <description>Tests of the whole product with real processes, and the rules of the code and the docs.</description>

  <dependencies>
    <!-- starts nodes and sets as processes -->
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-harness</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-driver</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-embedded</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-shell</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-tools</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-sim</artifactId>
    </dependency>
    <!-- the official driver, as a client of what the node says over the wire protocol -->
    <dependency>
      <groupId>org.mongodb</groupId>
      <artifactId>mongodb-driver-sync</artifactId>
    </dependency>
    <!-- the jars that are packaged -->
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-dist</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.mongodb</groupId>
      <artifactId>mongodb-crypt</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- the same on every machine, and with short tests last, so that two JVMs end together -->
          <runOrder>alphabetical</runOrder>
          <systemPropertyVariables>
            <tapdb.build>${dist.dir}</tapdb.build>
            <tapdb.run>${maven.build.timestamp}</tapdb.run>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <!-- for perf/bench chaos, which runs without Maven -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>class-path</id>
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeTypes>pom</excludeTypes>
              <outputFile>${project.build.directory}/chaos.dependencies</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>full</id>
      <properties>
        <errorprone.modules>*</errorprone.modules>
        <!-- up to two modules whose test classes they use -->
        <errorprone.fixtures>${errorprone.modules}</errorprone.fixtures>
        <errorprone.more.fixtures>${errorprone.modules}</errorprone.more.fixtures>
      </properties>
      <dependencies>
        <!-- for ErrorProne to compile the test kit -->
        <dependency>
          <groupId>org.junit.platform</groupId>
          <artifactId>junit-platform-launcher</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- for ErrorProne to compile the driver's tests -->
        <dependency>
          <groupId>com.github.siom79.japicmp</groupId>
          <artifactId>japicmp</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- for ErrorProne to compile the engine's tests -->
        <dependency>
          <groupId>org.jetbrains.lincheck</groupId>
          <artifactId>lincheck</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- for ErrorProne to compile the benchmarks -->
        <dependency>
          <groupId>org.openjdk.jmh</groupId>
          <artifactId>jmh-core</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.postgresql</groupId>
          <artifactId>postgresql</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.nats</groupId>
          <artifactId>jnats</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>site.ycsb</groupId>
          <artifactId>core</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <!-- All modules in one run: for each by itself, most of the time goes into warming up the compiler. -->
              <execution>
                <id>errorprone</id>
                <goals>
                  <goal>testCompile</goal>
                </goals>
                <configuration>
                  <compileSourceRoots>${maven.multiModuleProjectDirectory}</compileSourceRoots>
                  <testIncludes>
                    <include>${errorprone.modules}/src/*/java/**/*.java</include>
                    <include>${errorprone.fixtures}/src/*test/java/**/*.java</include>
                    <include>${errorprone.more.fixtures}/src/*test/java/**/*.java</include>
                  </testIncludes>
                  <outputDirectory>${project.build.directory}/errorprone</outputDirectory>
                  <compilerArgs combine.self="override">
                    <arg>${warnings}</arg>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-J-XX:+UseParallelGC</arg>
                    <arg>-J-Xmx3g</arg>
                    <arg>-Xplugin:ErrorProne -Xep:StringSplitter:OFF -Xep:InlineMeSuggester:OFF -Xep:MissingSummary:OFF -Xep:EqualsGetClass:OFF -Xep:ArrayRecordComponent:OFF -Xep:ReferenceEquality:OFF -Xep:UnnamedVariable:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</arg>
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
                  </compilerArgs>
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
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>release</id>
      <properties>
        <forkCount>2</forkCount>
      </properties>
    </profile>
  </profiles>
</project>
