// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** The jars that are shipped: those of this Maven run, or else of the launcher's last build. */
final class Build {
  static final Path PROJECT = Path.of(System.getProperty("tapdb.root"));

  private Build() {}

  static Path directory() {
    Path build =
        Path.of(
            System.getProperty("tapdb.build", PROJECT.resolve("target/dist/current").toString()));
    Assumptions.assumeTrue(
        Files.isDirectory(build.resolve("lib")) && !Files.exists(build.resolve("partial")),
        "jars are missing; run ./tapdb build");
    return build;
  }

  /** The class path that the launcher gives to nodes and tools. */
  static List<Path> classPath() throws IOException {
    Path build = directory();
    return Stream.of(Files.readString(build.resolve("node.classpath")).strip().split(":"))
        .map(entry -> build.resolve(entry.replace("@lib@", "lib")))
        .toList();
  }
}
