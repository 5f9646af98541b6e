// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.shell.cli.Terminals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Warns when a backup is ready to run but hardly gets a processor. It reads the statistics of
 * Linux's scheduler, which do not count waits for the network or a disk. Elsewhere it says nothing.
 */
public final class Starvation {
  private static final long LOOK_SECONDS = 10;
  private static final long REPEAT_NANOS = 300_000_000_000L;

  /** Beside one busy thread for each processor, the lowered priority still gets a sixth. */
  private static final double MIN_RUNNING = 0.1;

  private static final double MIN_WAITING = 0.75;

  /** The nanoseconds that a thread has spent on a processor, and in the queue for one. */
  record Times(long running, long waiting) {}

  private final boolean isLowered;
  private Map<String, Times> before;
  private long lookedAt;
  private long silentUntil;

  Starvation(boolean isLowered, long nanos, Map<String, Times> threads) {
    this.isLowered = isLowered;
    before = threads;
    lookedAt = nanos;
    silentUntil = nanos;
  }

  /** Watches this process, which has these arguments, until it ends. */
  public static void watch(List<String> arguments) {
    Path tasks = Path.of("/proc/self/task");
    boolean isLowered = !arguments.contains("--follow") && !arguments.contains("--full-speed");
    Starvation starvation = new Starvation(isLowered, System.nanoTime(), read(tasks));
    // a terminal may have a bar on its last line
    String prefix = Terminals.isOutput() ? "\ntapdb: " : "tapdb: ";
    Runnable look =
        () ->
            starvation
                .look(System.nanoTime(), read(tasks))
                .ifPresent(line -> System.err.println(prefix + line));
    var unused =
        Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("starvation").factory())
            .scheduleWithFixedDelay(look, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
  }

  /** The warning for the time since the last look, if one is due. */
  Optional<String> look(long nanos, Map<String, Times> threads) {
    long running = 0;
    long waiting = 0;
    for (Map.Entry<String, Times> thread : threads.entrySet()) {
      Times known = before.getOrDefault(thread.getKey(), new Times(0, 0));
      running += thread.getValue().running() - known.running();
      waiting += thread.getValue().waiting() - known.waiting();
    }
    long elapsed = nanos - lookedAt;
    before = threads;
    lookedAt = nanos;
    if (running >= MIN_RUNNING * elapsed
        || waiting < MIN_WAITING * elapsed
        || nanos < silentUntil) {
      return Optional.empty();
    }
    silentUntil = nanos + REPEAT_NANOS;
    return Optional.of(
        "the backup is starved: it got "
            + HumanReadable.seconds(running)
            + " of CPU in the last "
            + HumanReadable.seconds(elapsed)
            + " while it waited for more; "
            + (isLowered ? "it gives way to other processes, so add --full-speed, or " : "")
            + "run it where more CPU is free");
  }

  /** The times of each thread in a directory like {@code /proc/self/task}. */
  static Map<String, Times> read(Path tasks) {
    Map<String, Times> threads = new HashMap<>();
    for (String id : Objects.requireNonNullElse(tasks.toFile().list(), new String[0])) {
      try {
        String[] fields = Files.readString(tasks.resolve(id).resolve("schedstat")).split(" ", -1);
        threads.put(id, new Times(Long.parseLong(fields[0]), Long.parseLong(fields[1])));
      } catch (IOException | NumberFormatException unknown) {
        // the thread has ended, or the kernel keeps no such statistics
      }
    }
    return threads;
  }
}
