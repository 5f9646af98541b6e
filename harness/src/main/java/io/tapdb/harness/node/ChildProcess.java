// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A child process that prints a line when it is ready, with its port. */
public final class ChildProcess implements AutoCloseable {
  private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");
  private static final Pattern PEAK = Pattern.compile("VmHWM:\\s*(\\d+) kB");
  private static final Pattern READ = Pattern.compile("read_bytes: (\\d+)");
  private static final Pattern WRITTEN = Pattern.compile("write_bytes: (\\d+)");
  private static final Pattern PORT = Pattern.compile("port\\D{0,3}(\\d+)");

  private final Process process;
  private final int port;
  private final Duration readyAfter;
  private final boolean isNode;

  private ChildProcess(Process process, int port, Duration readyAfter, boolean isNode) {
    this.isNode = isNode;
    this.process = process;
    this.port = port;
    this.readyAfter = readyAfter;
  }

  /**
   * Starts a Java process with this process's class path.
   *
   * @param flags JVM flags
   * @param ready text that identifies the ready line, which also contains {@code port} and the
   *     number
   */
  public static ChildProcess start(
      Class<?> main, List<String> flags, String ready, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(ProcessHandle.current().info().command().orElse("java"));
    command.addAll(flags);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(arguments);
    return start(command, Map.of(), ready);
  }

  /** Starts a process by its full command line, with additional environment variables. */
  public static ChildProcess start(
      List<String> command, Map<String, String> variables, String ready) throws IOException {
    long begun = System.nanoTime();
    String last = "";
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(variables);
    Process process = builder.start();
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      last = line;
      Matcher port = PORT.matcher(line);
      if (line.contains(ready) && port.find()) {
        Duration readyAfter = Duration.ofNanos(System.nanoTime() - begun);
        discard(lines);
        return new ChildProcess(
            process,
            Integer.parseInt(port.group(1)),
            readyAfter,
            ready.equals(NodeUnderTest.READY));
      }
    }
    throw new IOException(
        "ended with "
            + process.onExit().join().exitValue()
            + " without being ready; it said last: "
            + last
            + "; it was "
            + command);
  }

  private static void discard(BufferedReader lines) {
    // a virtual thread would keep a processor from others while it waits
    Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              try {
                String line = lines.readLine();
                while (line != null) {
                  line = lines.readLine();
                }
              } catch (IOException ended) {
                // so has the process
              }
            });
  }

  public int port() {
    return port;
  }

  public long pid() {
    return process.pid();
  }

  /** Time from the start of the process to the ready line. */
  Duration readyAfter() {
    return readyAfter;
  }

  /** Resident memory, as reported by Linux. */
  public long residentBytes() throws IOException {
    return figure("status", RESIDENT) << 10;
  }

  /** The most resident memory so far. */
  public long peakResidentBytes() throws IOException {
    return figure("status", PEAK) << 10;
  }

  /** Bytes read from disk so far, without those served from the page cache. */
  public long diskReadBytes() throws IOException {
    return figure("io", READ);
  }

  /** Bytes that it has given the system to write to disk so far. */
  public long diskWrittenBytes() throws IOException {
    return figure("io", WRITTEN);
  }

  private long figure(String file, Pattern line) throws IOException {
    for (String each : Files.readAllLines(Path.of("/proc", String.valueOf(pid()), file))) {
      Matcher found = line.matcher(each);
      if (found.matches()) {
        return Long.parseLong(found.group(1));
      }
    }
    throw new IOException("process " + pid() + " has ended");
  }

  /** CPU time used so far. */
  public Duration cpuTime() {
    return process.toHandle().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Kills the process like {@code kill -9} and waits until it is gone. */
  public void kill() {
    process.destroyForcibly();
    process.onExit().join();
  }

  /** Freezes or resumes the process. */
  public void freeze(boolean frozen) throws IOException {
    new ProcessBuilder("kill", frozen ? "-STOP" : "-CONT", String.valueOf(pid()))
        .inheritIO()
        .start()
        .onExit()
        .join();
  }

  /** In a test, throws if this is a running node with a damaged collection. */
  public void validate() {
    if (isNode && isAlive()) {
      FinalValidation.at(port);
    }
  }

  /** Stops the process and waits for its end. */
  @Override
  public void close() {
    try {
      validate();
    } finally {
      stop();
    }
  }

  /** Ends the process as {@link #close} does, without validating the collections. */
  public void stop() {
    process.destroy();
    try {
      if (!process.waitFor(20, TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
