<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.tapdb</groupId>
    <artifactId>tapdb</artifactId>
    <version>0.10.0</version>
  </parent>

  <artifactId>tapdb-sim</artifactId>
  <name>TapDB sim</name>
  <description>A whole set under virtual time, a hostile network and a forgetful disk.</description>

  <properties>
    <tests.at.once>${default.tier}</tests.at.once>
    <test.jit/>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-commands</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-search</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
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
                    <exclude>io.micrometer:*</exclude>
                  </excludes>
                  <includes>
                    <include>io.tapdb:tapdb-testkit:*:*:test</include>
                    <include>io.tapdb:tapdb-invariant</include>
                    <include>io.tapdb:tapdb-oplog</include>
                    <include>io.tapdb:tapdb-document</include>
                    <include>io.tapdb:tapdb-engine</include>
                    <include>io.tapdb:tapdb-election</include>
                    <include>io.tapdb:tapdb-flowcontrol</include>
                    <include>io.tapdb:tapdb-mirrorreads</include>
                    <include>io.tapdb:tapdb-replica</include>
                    <include>io.tapdb:tapdb-links</include>
                    <include>io.tapdb:tapdb-backup</include>
                    <include>io.tapdb:tapdb-commands</include>
                    <include>io.tapdb:tapdb-search</include>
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
