// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.machine;

import io.tapdb.replica.port.Machine;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The figures of Linux. A file that is absent or malformed gives none, as on any other system. */
public final class LinuxMachine implements Machine {
  /** The unit of {@code /proc/stat}, whatever the kernel's own frequency is. */
  private static final long NANOS_PER_TICK = 10_000_000;

  private static final long NANOS_PER_MICRO = 1000;

  /** The columns of {@code /proc/stat}: user, nice, system, irq and softirq; idle and iowait. */
  private static final List<Integer> BUSY = List.of(1, 2, 3, 6, 7);

  private static final List<Integer> IDLE = List.of(4, 5);
  private static final int STEAL = 8;

  /** The column of {@code /proc/self/stat}, counted from the end of the name. */
  private static final int MAJOR_FAULTS = 9;

  private final Path root;
  private final ThreadWaits threads;

  /** Null until the first reading, so that the start of a node does not wait for it. */
  private @Nullable ControlGroups groups;

  /** The machine whose file system begins there. */
  public LinuxMachine(Path root) {
    this.root = root;
    this.threads = new ThreadWaits(root.resolve("proc/self/task"));
  }

  /** The known figures of one reading. */
  private record Figures(Map<Figure, Long> known) {
    void put(Figure figure, OptionalLong value, long scale) {
      value.ifPresent(number -> known.put(figure, number * scale));
    }
  }

  @Override
  public Map<Figure, Long> read() {
    if (groups == null) {
      groups = new ControlGroups(root);
    }
    Figures figures = new Figures(new EnumMap<>(Figure.class));
    cpus(figures);
    groups.quota().ifPresent(quota -> throttling(quota, figures));
    figures.put(Figure.IO_STALL_NANOS, stalledMicros(groups, "io"), NANOS_PER_MICRO);
    figures.put(Figure.MEMORY_STALL_NANOS, stalledMicros(groups, "memory"), NANOS_PER_MICRO);
    swapping(figures);
    return figures.known();
  }

  private KernelFile proc(String name) {
    return KernelFile.read(root.resolve("proc").resolve(name));
  }

  private void cpus(Figures into) {
    threads
        .read()
        .ifPresent(
            waits -> {
              into.known().put(Figure.CPU_WAIT_NANOS, waits.nanos());
              into.known().put(Figure.TIMESLICES, waits.timeslices());
            });
    List<String> ticks = proc("stat").line("cpu");
    into.put(Figure.BUSY_NANOS, sum(ticks, BUSY), NANOS_PER_TICK);
    into.put(Figure.IDLE_NANOS, sum(ticks, IDLE), NANOS_PER_TICK);
    into.put(Figure.STOLEN_NANOS, KernelFile.number(ticks, STEAL), NANOS_PER_TICK);
  }

  private static OptionalLong sum(List<String> words, List<Integer> places) {
    List<OptionalLong> parts = places.stream().map(at -> KernelFile.number(words, at)).toList();
    return parts.stream().allMatch(OptionalLong::isPresent)
        ? OptionalLong.of(parts.stream().mapToLong(OptionalLong::getAsLong).sum())
        : OptionalLong.empty();
  }

  private static void throttling(ControlGroups.Quota quota, Figures into) {
    KernelFile statistics = KernelFile.read(quota.statistics());
    into.known().put(Figure.QUOTA_MILLICPUS, quota.millicpus());
    into.put(Figure.QUOTA_PERIODS, statistics.number("nr_periods"), 1);
    into.put(Figure.THROTTLED_PERIODS, statistics.number("nr_throttled"), 1);
    // version 1 has the first, version 2 the second
    into.put(Figure.THROTTLED_NANOS, statistics.number("throttled_time"), 1);
    into.put(Figure.THROTTLED_NANOS, statistics.number("throttled_usec"), NANOS_PER_MICRO);
  }

  private OptionalLong stalledMicros(ControlGroups of, String resource) {
    OptionalLong own = of.own(resource + ".pressure").stalledMicros();
    return own.isPresent() ? own : proc("pressure/" + resource).stalledMicros();
  }

  private void swapping(Figures into) {
    into.put(Figure.SWAPPED_BYTES, proc("self/status").number("VmSwap:"), 1024);
    into.put(Figure.SWAP_INS, proc("vmstat").number("pswpin"), 1);
    // the name of the process is in parentheses, and may contain them and spaces
    String stat = String.join(" ", proc("self/stat").lines());
    List<String> afterName = KernelFile.words(stat.substring(stat.lastIndexOf(')') + 1));
    into.put(Figure.MAJOR_FAULTS, KernelFile.number(afterName, MAJOR_FAULTS), 1);
  }
}
