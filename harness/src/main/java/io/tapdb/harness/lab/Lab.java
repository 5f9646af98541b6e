// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Hosts that reach each other and nothing else, numbered from 1. Each is a network namespace
 * without a name, so nothing is left behind, even if this JVM is killed. The JVM stays outside, and
 * reaches each host through a {@linkplain #door door}.
 */
public final class Lab implements AutoCloseable {
  /** The port of the server on each host. */
  public static final int PORT = 27017;

  private static final String SCRIPT = "network.py";
  private static final String PROBE =
      "ip tuntap add lab mode tun && setpriv --pdeathsig KILL nsenter --version"
          + " && python3 -c 'import ctypes'";

  private final Path directory;
  private final int hosts;
  private final Process network;
  private final BufferedWriter requests;
  private final BufferedReader replies;
  private final Map<String, Process> processes = new ConcurrentHashMap<>();

  /** Linux kills a process when the thread that has started it ends, so one thread starts all. */
  private final ExecutorService parent =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());

  /** Why this machine can have no lab; empty if it can. */
  public static Optional<String> obstacle() {
    String said;
    try {
      Process probe =
          new ProcessBuilder("unshare", "--net", "sh", "-c", PROBE)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      said = new String(probe.getErrorStream().readAllBytes(), UTF_8).strip();
      if (probe.onExit().join().exitValue() == 0) {
        return Optional.empty();
      }
    } catch (IOException noSuchCommand) {
      said = noSuchCommand.getMessage();
    }
    return Optional.of("a lab needs Linux, root, TUN, util-linux, iproute2 and python3: " + said);
  }

  /** Makes hosts with perfect lines between them. The directory gets the output of processes. */
  public Lab(Path directory, int hosts) throws IOException {
    this.directory = Files.createDirectories(directory);
    this.hosts = hosts;
    Path script = directory.resolve(SCRIPT);
    try (InputStream text = Lab.class.getResourceAsStream(SCRIPT)) {
      Files.write(script, text.readAllBytes());
    }
    List<String> command = new ArrayList<>(List.of("python3", script.toString(), "" + PORT));
    IntStream.rangeClosed(1, hosts).mapToObj(Lab::address).forEach(command::add);
    network = new ProcessBuilder(command).redirectError(log("network").toFile()).start();
    requests = network.outputWriter(UTF_8);
    replies = network.inputReader(UTF_8);
    processes.put("network", network);
  }

  /** The address of a host within its lab, from a range that is reserved for examples. */
  public static String address(int host) {
    return "192.0.2." + host;
  }

  public Path directory() {
    return directory;
  }

  /**
   * A port of this machine's 127.0.0.1 that leads to {@link #PORT} of the host's own. What passes
   * it crosses no line, and is not counted.
   */
  public int door(int host) {
    return (int) ask("describe", known(host))[2];
  }

  public void connect(int one, int other, Line line) {
    connect(List.of(one), List.of(other), line);
  }

  /** Replaces the lines between two groups of hosts by one, whose rate and queue they share. */
  public void connect(List<Integer> near, List<Integer> far, Line line) {
    ask(
        "line",
        group(near),
        group(far),
        line.bytesPerSecond(),
        line.roundTripMillis() / 2e3,
        line.loss(),
        Line.QUEUE_MILLIS / 1e3);
  }

  private String group(List<Integer> members) {
    return members.stream().map(this::known).collect(Collectors.joining(","));
  }

  /** The bytes of all IP packets that have reached the host. */
  public long received(int host) {
    return ask("count", known(host))[0];
  }

  /** The bytes of all IP packets that the host has sent, also of those that were dropped. */
  public long sent(int host) {
    return ask("count", known(host))[1];
  }

  /** Begins to send over a new, plain TCP connection. The result tells whether all has arrived. */
  public BooleanSupplier pour(int from, int to, long bytes) {
    long before = ask("count", known(to))[2];
    ask("pour", known(from), known(to), bytes);
    return () -> ask("count", known(to))[2] >= before + bytes;
  }

  /** Starts a process on a host, under a name that is new in this lab. It ends with the lab. */
  public Process start(int host, String name, List<String> command) {
    long[] place = ask("describe", known(host));
    List<String> all = new ArrayList<>(List.of("setpriv", "--pdeathsig", "KILL", "nsenter"));
    all.add("--net=/proc/" + place[0] + "/fd/" + place[1]);
    all.addAll(command);
    ProcessBuilder builder =
        new ProcessBuilder(all).redirectErrorStream(true).redirectOutput(log(name).toFile());
    Process process = CompletableFuture.supplyAsync(() -> start(builder), parent).join();
    processes.put(name, process);
    return process;
  }

  private static Process start(ProcessBuilder builder) {
    try {
      return builder.start();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The CPU time so far of each running process, and of the one that carries the packets. */
  public Map<String, Duration> cpuTimes() {
    Map<String, Duration> times = new HashMap<>();
    processes.forEach(
        (name, process) ->
            process.info().totalCpuDuration().ifPresent(time -> times.put(name, time)));
    return times;
  }

  /** The last lines that the process of that name has printed. */
  public String lastWords(String name) {
    try {
      List<String> lines = new String(Files.readAllBytes(log(name)), UTF_8).lines().toList();
      return String.join("\n", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private Path log(String name) {
    return directory.resolve(name + ".log");
  }

  private String known(int host) {
    if (host < 1 || host > hosts) {
      throw new IllegalArgumentException("the lab has no host " + host);
    }
    return Integer.toString(host);
  }

  private synchronized long[] ask(Object... words) {
    try {
      requests.write(Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")) + "\n");
      requests.flush();
      String reply = replies.readLine();
      if (reply == null) {
        throw new IOException("no reply");
      }
      return Stream.of(reply.split(" ")).mapToLong(Long::parseLong).toArray();
    } catch (IOException ended) {
      throw new UncheckedIOException("the network has ended: " + lastWords("network"), ended);
    }
  }

  @Override
  public void close() {
    for (Process process : processes.values()) {
      List<ProcessHandle> children = process.isAlive() ? process.descendants().toList() : List.of();
      process.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
    }
    processes.values().forEach(process -> process.onExit().join());
    parent.shutdown();
  }
}
