// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.lab;

import com.mongodb.MongoException;
import io.tapdb.harness.set.Waiting;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Measures a {@link Crossing}, with the time and the bytes at a host from now on. */
public final class Stopwatch {
  /** More than handshakes and heartbeats need. */
  private static final int FLOWING_BYTES = 100_000;

  private static final Duration LOOK = Duration.ofMillis(50);

  private final Lab lab;
  private final int host;
  private final long before;
  private final long begun = System.nanoTime();
  private final Map<String, Duration> cpuAtFlow = new HashMap<>();
  private final Map<String, Duration> cpu = new HashMap<>();
  private long flowBegun;
  private boolean isFlowing;

  public Stopwatch(Lab lab, int host) {
    this.lab = lab;
    this.host = host;
    this.before = lab.received(host);
    cpuAtFlow.putAll(lab.cpuTimes());
  }

  /** Whether more than small talk has arrived. */
  public boolean hasFlowed() {
    return lab.received(host) - before >= FLOWING_BYTES;
  }

  /** Waits until the condition holds, which it does not while it fails at a server. */
  public Crossing until(long needed, Duration longest, BooleanSupplier hasArrived) {
    flowBegun = begun;
    boolean hasEnded = Waiting.holdsWithin(longest, LOOK, () -> look(hasArrived));
    long end = System.nanoTime();
    cpu.putAll(lab.cpuTimes());
    Map<String, Double> cores = new HashMap<>();
    cpu.forEach(
        (name, time) -> {
          Duration used = time.minus(cpuAtFlow.getOrDefault(name, Duration.ZERO));
          cores.put(name, used.toNanos() / (double) (end - flowBegun));
        });
    return new Crossing(
        hasEnded,
        (end - begun) / 1e9,
        (end - flowBegun) / 1e9,
        lab.received(host) - before,
        needed,
        cores);
  }

  private boolean look(BooleanSupplier hasArrived) {
    // a process that has ended tells its time no more
    cpu.putAll(lab.cpuTimes());
    if (!isFlowing && hasFlowed()) {
      isFlowing = true;
      flowBegun = System.nanoTime();
      cpuAtFlow.putAll(cpu);
    }
    try {
      return hasArrived.getAsBoolean();
    } catch (MongoException notYet) {
      return false;
    }
  }
}
