<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.tapdb</groupId>
    <artifactId>tapdb</artifactId>
    <version>0.10.0</version>
  </parent>

  <artifactId>tapdb-replica</artifactId>
  <name>TapDB replica</name>
  <description>One member of a set: its data, membership, replication and healing, and the sessions, cursors and users of its clients.</description>

  <properties>
    <may.touch.the.machine>false</may.touch.the.machine>
    <tests.at.once>${default.tier}</tests.at.once>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-oplog</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-election</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-flowcontrol</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-mirrorreads</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
    </dependency>
    <dependency>
      <groupId>org.pcollections</groupId>
      <artifactId>pcollections</artifactId>
    </dependency>
    <dependency>
      <groupId>com.ongres.scram</groupId>
      <artifactId>scram-common</artifactId>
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
        <!-- its fixtures serve the tests of commands too -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- without tests it is empty, but a build that skips them still looks for it -->
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>layer</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <excludes>
                    <exclude>io.tapdb:*</exclude>
                    <exclude>io.grpc:*</exclude>
                    <exclude>com.google.protobuf:*</exclude>
                    <exclude>io.netty:*</exclude>
                    <exclude>io.micrometer:*</exclude>
                  </excludes>
                  <includes>
                    <include>io.tapdb:tapdb-testkit</include>
                    <include>io.tapdb:tapdb-invariant</include>
                    <include>io.tapdb:tapdb-oplog</include>
                    <include>io.tapdb:tapdb-document</include>
                    <include>io.tapdb:tapdb-engine</include>
                    <include>io.tapdb:tapdb-election</include>
                    <include>io.tapdb:tapdb-flowcontrol</include>
                    <include>io.tapdb:tapdb-mirrorreads</include>
                  </includes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
