<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.tapdb</groupId>
    <artifactId>tapdb</artifactId>
    <version>0.10.0</version>
  </parent>

  <artifactId>tapdb-tools</artifactId>
  <name>TapDB tools</name>
  <description>The command-line tools that contain parts of a node: backup, restore, migrate, inspect and user.</description>

  <dependencies>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-backupstore</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-driver</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-shell</artifactId>
    </dependency>
    <!-- for migrate, so that every URI of MongoDB works -->
    <dependency>
      <groupId>org.mongodb</groupId>
      <artifactId>mongodb-driver-sync</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-server</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.tapdb</groupId>
      <artifactId>tapdb-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
