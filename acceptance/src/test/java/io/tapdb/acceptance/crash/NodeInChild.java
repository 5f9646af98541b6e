// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import io.tapdb.driver.TapClient;
import io.tapdb.testkit.TestLauncher;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node in its own process that can be killed at any moment, even during its start. */
final class NodeInChild implements AutoCloseable {
  private static final String READY = "Waiting for connections";
  private static final Pattern PORT = Pattern.compile("\"port\": ?(\\d+)");
  private static final long TIMEOUT_SECONDS = 60;

  private final Process process;
  private final long begun = System.nanoTime();
  private final CompletableFuture<Integer> port = new CompletableFuture<>();
  private final Thread reader;
  private Duration startUp;

  private NodeInChild(Process process, Path log) {
    this.process = process;
    this.reader = Thread.ofPlatform().daemon().name("output of node").start(() -> copyTo(log));
  }

  /**
   * How to start a node.
   *
   * @param directory directory for its output
   */
  record Setup(Path directory, Path dataDirectory, int heapMegabytes, List<String> options) {
    Setup {
      options = List.copyOf(options);
    }

    Path log() {
      return directory.resolve("node.log");
    }
  }

  /** Starts a node without waiting; its output is appended to a file. */
  static NodeInChild begin(Setup setup) throws IOException {
    List<String> command =
        TestLauncher.command("start", List.of("-Xmx" + setup.heapMegabytes() + "m"));
    command.addAll(List.of("--dbpath", setup.dataDirectory().toString(), "--port", "0"));
    command.addAll(setup.options());
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    return new NodeInChild(process, setup.log());
  }

  /** Starts a node and waits until it serves. */
  static NodeInChild start(Setup setup) throws IOException {
    NodeInChild node = begin(setup);
    try {
      node.port.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException | InterruptedException failed) {
      node.kill();
      List<String> lines = Files.readAllLines(setup.log());
      throw new AssertionError(
          "the node did not start; its last lines were "
              + lines.subList(Math.max(0, lines.size() - 8), lines.size()),
          failed);
    }
    return node;
  }

  private void copyTo(Path log) {
    try (BufferedReader lines =
            new BufferedReader(
                new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        Writer copy =
            Files.newBufferedWriter(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher number = PORT.matcher(line);
        if (line.contains(READY) && number.find()) {
          startUp = Duration.ofNanos(System.nanoTime() - begun);
          port.complete(Integer.valueOf(number.group(1)));
        }
        copy.write(line);
        copy.write('\n');
        copy.flush();
      }
      port.completeExceptionally(new IOException("the process ended"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Time from the start of the process until it served. */
  Duration startUp() {
    return startUp;
  }

  long pid() {
    return process.pid();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** A client with short timeouts, for a node that may be gone. */
  TapClient connect() {
    return TapClient.connect(
        "tapdb://127.0.0.1:"
            + port.join()
            + "/test?serverSelectionTimeoutMS=5000&retryWrites=false&retryReads=false");
  }

  /** Kills the process like {@code kill -9} and waits until it is gone. */
  void kill() {
    process.destroyForcibly();
    awaitEnd();
  }

  /** Stops the process regularly and returns its exit code. */
  int stop() {
    // Process.destroy would also close the output, which has lines to come
    process.toHandle().destroy();
    return awaitEnd();
  }

  private int awaitEnd() {
    try {
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new AssertionError("the process does not end");
      }
      reader.join();
      return process.exitValue();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    if (process.isAlive()) {
      kill();
    }
  }
}
