// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.dependency;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bson.Document;

/**
 * A home directory with an empty Maven repository, and commands that run with it. Maven takes what
 * it would download from the repository of this build, as far as it is there.
 */
final class NewcomersMachine {
  private final Path home;

  NewcomersMachine(Path home) throws IOException {
    this.home = home;
    Files.createDirectories(home.resolve(".m2"));
    String place =
        """
        <id>this-build</id>
        <url>%s</url>
        <releases><checksumPolicy>ignore</checksumPolicy></releases>
        """
            .formatted(repositoryOfThisBuild().toUri());
    Files.writeString(
        home.resolve(".m2/settings.xml"),
        """
        <settings>
          <localRepository>%s</localRepository>
          <profiles>
            <profile>
              <id>near</id>
              <repositories><repository>%s</repository></repositories>
              <pluginRepositories><pluginRepository>%s</pluginRepository></pluginRepositories>
            </profile>
          </profiles>
          <activeProfiles><activeProfile>near</activeProfile></activeProfiles>
        </settings>
        """
            .formatted(repository(), place, place));
  }

  /** A library's jar is in REPOSITORY/org/mongodb/bson/VERSION. */
  private static Path repositoryOfThisBuild() {
    String jar = Document.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    return Path.of(jar).getParent().resolve("../../../..").normalize();
  }

  Path repository() {
    return home.resolve(".m2/repository");
  }

  /** Runs a command in a directory and returns what it prints. */
  String run(Path directory, String... command) throws IOException {
    Path output = Files.createTempFile(home, "output", ".txt");
    ProcessBuilder builder =
        new ProcessBuilder(List.of(command))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("JDK_JAVA_OPTIONS", "\"-Duser.home=" + home + "\"");
    int result = builder.start().onExit().join().exitValue();
    String printed = Files.readString(output, StandardCharsets.UTF_8);
    assertThat(result).as(String.join(" ", command) + "\n" + printed).isZero();
    return printed;
  }
}
