// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A process that holds the memory of the machine, so that a server and the system's cache of files
 * have only so much together. It follows what other processes take and free, and ends with the
 * benchmark. Swap would defeat it.
 */
final class HeldMemory implements AutoCloseable {
  /** The C library maps more than 32 MiB apart, and so gives it back when it is freed. */
  private static final int CHUNK_BYTES = 33 << 20;

  /** So much stays available whatever the server takes, or the system would kill a process. */
  private static final long LEAST_BYTES = 128L << 20;

  private static final long LOOK_MILLIS = 100;

  private final long leftBytes;
  private Process holder;

  /** Holds nothing so far. */
  HeldMemory(long leftBytes) {
    this.leftBytes = leftBytes;
  }

  static boolean hasSwap() throws IOException {
    return bytes(Files.readString(Path.of("/proc/meminfo")), "SwapTotal") > 0;
  }

  /** Returns when only the memory for the server with that process id is left. */
  void leaveFor(long server) throws IOException {
    if (holder == null) {
      holder =
          new ProcessBuilder(
                  ProcessHandle.current().info().command().orElse("java"),
                  "-Xmx64m",
                  "-XX:+UseSerialGC",
                  "-XX:MaxDirectMemorySize=16384g",
                  "-cp",
                  System.getProperty("java.class.path"),
                  HeldMemory.class.getName(),
                  String.valueOf(leftBytes))
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
    }
    holder.getOutputStream().write((server + "\n").getBytes(UTF_8));
    holder.getOutputStream().flush();
    if (holder.getInputStream().read() < 0) {
      throw new IOException("the process that holds the memory has ended");
    }
  }

  /** False if it was begun and has ended since. */
  boolean isIntact() {
    return holder == null || holder.isAlive();
  }

  @Override
  public void close() {
    if (holder != null) {
      holder.destroyForcibly().onExit().join();
    }
  }

  /** Takes the bytes to leave. Reads ids of servers, and answers each with a byte. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    long left = Long.parseLong(arguments[0]);
    Deque<ByteBuffer> held = new ArrayDeque<>();
    BufferedReader servers = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    ProcessHandle benchmark = ProcessHandle.current().parent().orElseThrow();
    for (String server = servers.readLine(); server != null; server = servers.readLine()) {
      adjust(held, left, server);
      System.out.write('.');
      System.out.flush();
      while (benchmark.isAlive() && !servers.ready()) {
        Thread.sleep(LOOK_MILLIS);
        adjust(held, left, server);
      }
    }
  }

  private static void adjust(Deque<ByteBuffer> held, long left, String server) throws IOException {
    long surplus = surplus(left, server);
    for (; surplus > CHUNK_BYTES; surplus = surplus(left, server)) {
      // the zeros with which it is filled make it resident
      held.push(ByteBuffer.allocateDirect(CHUNK_BYTES));
    }
    if (surplus < -CHUNK_BYTES) {
      for (; surplus < 0 && !held.isEmpty(); surplus += CHUNK_BYTES) {
        held.pop();
      }
      System.gc();
    }
  }

  private static long surplus(long left, String server) throws IOException {
    String status;
    try {
      status = Files.readString(Path.of("/proc", server, "status"));
    } catch (IOException ended) {
      status = "";
    }
    return surplus(left, Files.readString(Path.of("/proc/meminfo")), status);
  }

  /** How much more is available than should be, by the texts of two files of Linux. */
  static long surplus(long left, String machine, String server) {
    return bytes(machine, "MemAvailable") - Math.max(LEAST_BYTES, left - bytes(server, "RssAnon"));
  }

  private static long bytes(String text, String name) {
    Matcher line = Pattern.compile(name + ":\\s*(\\d+) kB").matcher(text);
    return line.find() ? Long.parseLong(line.group(1)) << 10 : 0;
  }
}
