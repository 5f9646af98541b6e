<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.tapdb</groupId>
    <artifactId>tapdb</artifactId>
    <version>0.10.0</version>
  </parent>

  <artifactId>tapdb-election</artifactId>
  <name>TapDB election</name>
  <description>Who may lead in which term: configuration rules, vote rules, the election state machine, quorum arithmetic.</description>

  <properties>
    <may.touch.the.machine>false</may.touch.the.machine>
    <tests.at.once>${default.tier}</tests.at.once>
    <test.jit/>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-oplog</artifactId>
    </dependency>
    <dependency>
      <groupId>org.mongodb</groupId>
      <artifactId>bson</artifactId>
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
                    <exclude>org.rocksdb:*</exclude>
                    <exclude>net.openhft:*</exclude>
                    <exclude>io.micrometer:*</exclude>
                  </excludes>
                  <includes>
                    <include>io.tapdb:tapdb-testkit</include>
                    <include>io.tapdb:tapdb-invariant</include>
                    <include>io.tapdb:tapdb-oplog</include>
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
