// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.integrations;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A running command and what it has printed. */
final class Terminal {
  /** Enough for Maven to download Spark. */
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  private final Process process;
  private final Path output;

  Terminal(ProcessBuilder command, Path output) throws IOException {
    this.process = command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    this.output = output;
  }

  /** The lines that are complete. */
  List<String> lines() {
    String text = text();
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
  }

  private String text() {
    try {
      return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  Terminal awaitSuccess() {
    awaitEnd();
    assertThat(process.exitValue()).as(this::text).isZero();
    return this;
  }

  Terminal awaitText(String wanted) {
    TestCluster.await(wanted, TIMEOUT, () -> !process.isAlive() || text().contains(wanted));
    assertThat(text()).contains(wanted);
    return this;
  }

  /** Waits for an effect of the command; a failure shows its output. */
  void achieves(Runnable assertions) {
    try {
      Eventually.passes(assertions::run);
    } catch (RuntimeException failed) {
      throw new AssertionError("the command has printed: " + text(), failed);
    }
  }

  /** Lets it shut down, as Ctrl-C does. */
  void stop() {
    process.destroy();
    awaitEnd();
  }

  void kill() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
    awaitEnd();
  }

  private void awaitEnd() {
    TestCluster.await("the end of " + output, TIMEOUT, () -> !process.isAlive());
  }
}
