<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.tapdb</groupId>
    <artifactId>tapdb</artifactId>
    <version>0.10.0</version>
  </parent>

  <artifactId>tapdb-dist</artifactId>
  <packaging>pom</packaging>
  <name>TapDB dist</name>
  <description>Everything that runs in one directory: jars and class path. The launcher builds and uses it.</description>

  <dependencies>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-shell</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>jars</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeTypes>pom</excludeTypes>
              <outputDirectory>${dist.dir}/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>class-path</id>
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeTypes>pom</excludeTypes>
              <!-- the launcher puts the directory in the place of this name -->
              <prefix>@lib@</prefix>
              <fileSeparator>/</fileSeparator>
              <pathSeparator>:</pathSeparator>
              <outputFile>${dist.dir}/node.classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <configuration>
          <projectType>application</projectType>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Left out by -Dpartial, with which the launcher builds only a node and the shell. -->
    <profile>
      <id>all-tools</id>
      <activation>
        <property>
          <name>!partial</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.tapdb</groupId>
          <artifactId>tapdb-tools</artifactId>
        </dependency>
        <dependency>
          <groupId>io.tapdb</groupId>
          <artifactId>tapdb-sim</artifactId>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <!-- for the file NOTICE of the packages; it is not shipped -->
                <id>licence-texts</id>
                <phase>package</phase>
                <goals>
                  <goal>copy</goal>
                </goals>
                <configuration>
                  <artifactItems>
                    <artifactItem>
                      <groupId>org.cyclonedx</groupId>
                      <artifactId>cyclonedx-core-java</artifactId>
                      <version>${cyclonedx.version}</version>
                      <destFileName>licence-texts.jar</destFileName>
                    </artifactItem>
                  </artifactItems>
                  <outputDirectory>${dist.dir}</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- mvn verify -Pclients: mongosh and the Node driver on a set of three, if npm is there to fetch them. -->
    <profile>
      <id>clients</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <version>3.8.1</version>
            <executions>
              <execution>
                <id>clients</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${maven.multiModuleProjectDirectory}/acceptance/clients/run</executable>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
