<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.tapdb</groupId>
    <artifactId>tapdb</artifactId>
    <version>0.10.0</version>
  </parent>

  <artifactId>tapdb-mirrorreads</artifactId>
  <name>TapDB mirrorreads</name>
  <description>Which reads are copied to which secondaries, through a bounded queue that may drop.</description>

  <properties>
    <may.touch.the.machine>false</may.touch.the.machine>
  </properties>

  <dependencies>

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
