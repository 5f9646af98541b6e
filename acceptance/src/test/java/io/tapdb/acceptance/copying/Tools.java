// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.copying;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.machines.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A launcher that runs the tools from the classes under test. */
final class Tools {
  static final Path ROOT = Path.of(System.getProperty("tapdb.root"));

  private final Path launcher;
  private final Path output;

  Tools(Path directory) throws IOException {
    launcher = Files.createDirectories(directory).resolve("tapdb");
    output = directory.resolve("output");
    Launcher.write(launcher);
  }

  /** Starts a script that finds the launcher in {@code TAPDB}. */
  Process script(Path file, String... arguments) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            Stream.concat(Stream.of(file.toString()), Stream.of(arguments)).toList());
    builder.environment().put("TAPDB", launcher.toString());
    return builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }

  Process tapdb(String... arguments) throws IOException {
    return script(launcher, arguments);
  }

  /** Waits until the process that was started last has succeeded, and returns its output. */
  String succeeded(Process process) throws IOException, InterruptedException {
    try {
      assertThat(process.waitFor(20, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(output)).isZero();
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }
}
