// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A tool such as {@code tapdb backup} in a process of its own. */
public final class ToolProcess implements AutoCloseable {
  private static final Pattern SECONDS = Pattern.compile(" in ([0-9.]+) s\\b");
  private static final int TIMEOUT_MINUTES = 10;

  private final long begun = System.nanoTime();
  private final Process process;
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final Thread reader;
  private double seconds;

  private ToolProcess(Process process) {
    this.process = process;
    this.reader = Thread.ofPlatform().daemon().start(this::read);
  }

  /**
   * Starts a tool through the launcher named by {@code -Dperf.launcher}, else through this
   * checkout's launcher.
   */
  public static ToolProcess start(Object... arguments) throws IOException {
    return startThrough(NodeUnderTest.launcher(), arguments);
  }

  private static ToolProcess startThrough(String launcher, Object... arguments) throws IOException {
    List<String> command = NodeUnderTest.command(launcher, arguments[0].toString());
    Stream.of(arguments).skip(1).map(String::valueOf).forEach(command::add);
    return of(new ProcessBuilder(command));
  }

  /** Starts any command, such as a script that calls tools. */
  public static ToolProcess of(ProcessBuilder command) throws IOException {
    return new ToolProcess(command.redirectErrorStream(true).start());
  }

  /** Runs a tool to its end, which must be a success. */
  public static ToolProcess run(Object... arguments) throws IOException, InterruptedException {
    return runThrough(NodeUnderTest.launcher(), arguments);
  }

  /** Runs a tool to its end through the launcher of another build. */
  public static ToolProcess runThrough(String launcher, Object... arguments)
      throws IOException, InterruptedException {
    ToolProcess tool = startThrough(launcher, arguments);
    if (!tool.process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
      tool.close();
    }
    if (tool.exitCode() != 0) {
      throw new IOException("tapdb " + arguments[0] + " failed: " + tool.lines);
    }
    return tool;
  }

  private void read() {
    try (BufferedReader from = process.inputReader(UTF_8)) {
      for (String line = from.readLine(); line != null; line = from.readLine()) {
        lines.add(line);
      }
    } catch (IOException ended) {
      // so has the process
    }
  }

  /** Waits for its end. */
  public int exitCode() throws InterruptedException {
    int code = process.waitFor();
    seconds = seconds == 0 ? (System.nanoTime() - begun) / 1e9 : seconds;
    reader.join();
    return code;
  }

  public long pid() {
    return process.pid();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** What it has written so far, to both streams. */
  public List<String> lines() {
    return lines;
  }

  /** Whether it has written a line that begins with that text. */
  public boolean hasSaid(String beginning) {
    return lines.stream().anyMatch(line -> line.startsWith(beginning));
  }

  /** Whether it has ended, and {@link #lines} is complete. */
  public boolean hasSaidAll() {
    return !isAlive() && !reader.isAlive();
  }

  /** From the start of the process to its end. */
  public double seconds() {
    return seconds;
  }

  /** The time in its last line, which leaves out the start of Java. */
  public double reportedSeconds() {
    Matcher reported = SECONDS.matcher(lines.getLast());
    return reported.find() ? Double.parseDouble(reported.group(1)) : seconds;
  }

  /** Kills it like {@code kill -9}, if it still runs. */
  @Override
  public void close() {
    List<ProcessHandle> children = isAlive() ? process.descendants().toList() : List.of();
    process.toHandle().destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
  }
}
