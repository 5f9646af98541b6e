// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Machine faults: processes die or are paused, power and disks fail, clocks drift and jump. */
final class ProcessFaults {
  private static final int FIRST_WRITES = 4;
  private static final long LONGEST_STEP_MILLIS = 120_000;
  private static final long TIME_ZONE_MILLIS = 9 * 3_600_000;
  private static final double LARGEST_DRIFT = 0.02;

  /** Longer than any message or pause lasts, so that no forgotten vote can matter. */
  private static final long WIPE_AFTER_MILLIS = 26_000;

  private final SimSet set;
  private final FaultInjector injector;
  private final RandomGenerator random;

  ProcessFaults(SimSet set, FaultInjector injector) {
    this.set = set;
    this.injector = injector;
    this.random = set.random;
  }

  List<Fault> all() {
    return List.of(
        this::kill,
        this::killPrimary,
        this::killPrimary,
        this::losePower,
        this::losePower,
        this::losePowerOfAll,
        this::tearTail,
        this::tearTail,
        this::restart,
        this::pause,
        this::pausePrimary,
        this::slowDisk,
        this::slowDisk,
        this::drift,
        this::stepClock);
  }

  Map<FaultKind, List<Fault>> byKind() {
    return Map.of(
        FaultKind.KILL,
        List.of(this::kill, this::killPrimary),
        FaultKind.POWER_LOSS,
        List.of(this::losePower, this::losePowerOfAll, this::tearTail),
        FaultKind.PAUSE,
        List.of(this::pause, this::pausePrimary),
        FaultKind.SLOW_DISK,
        List.of(this::slowDisk),
        FaultKind.CLOCK_JUMP,
        List.of(this::drift, this::stepClock, this::stepClock, () -> stepClock(TIME_ZONE_MILLIS)));
  }

  /** A host whose process may be killed, or null if too many are down. */
  SimMember victim(SimMember wanted) {
    long down =
        set.hosts.stream()
            .filter(host -> !set.lost.contains(host))
            .filter(host -> !host.isRunning() || host.isPaused())
            .count();
    boolean fit = wanted != null && wanted.isRunning() && !wanted.isPaused();
    return fit && down < 2 ? wanted : null;
  }

  private void startAgainLater(SimMember host) {
    injector.later(200, 12_000, () -> start(host));
  }

  /** Starts a node on a host where none runs, unless its data must not come back. */
  void start(SimMember host) {
    if (!host.isRunning() && !set.lost.contains(host)) {
      try {
        host.start();
      } catch (IOException refused) {
        throw new UncheckedIOException(host + " does not start", refused);
      }
    }
  }

  private boolean kill() {
    return kill(victim(set.anyHost()));
  }

  private boolean killPrimary() {
    return kill(victim(set.primary()));
  }

  private boolean kill(SimMember host) {
    if (host == null) {
      return false;
    }
    set.coverage.count(Coverage.Event.KILL);
    host.kill();
    startAgainLater(host);
    return true;
  }

  /** Kills a process, or cuts the power of its host, for a moment. */
  void interrupt(SimMember host) {
    if (victim(host) != null) {
      boolean power = random.nextBoolean();
      set.coverage.count(power ? Coverage.Event.POWER_LOSS : Coverage.Event.KILL);
      if (power) {
        host.losePower(random.nextInt(3) == 0);
      } else {
        host.kill();
      }
      injector.later(1, 60, () -> start(host));
    }
  }

  private boolean losePower() {
    return losePower(victim(random.nextBoolean() ? set.primary() : set.anyHost()));
  }

  private boolean losePower(SimMember host) {
    if (host == null) {
      return false;
    }
    set.coverage.count(Coverage.Event.POWER_LOSS);
    host.losePower(random.nextInt(3) == 0);
    startAgainLater(host);
    return true;
  }

  private boolean losePowerOfAll() {
    if (random.nextInt(4) > 0) {
      return false;
    }
    set.coverage.count(Coverage.Event.POWER_LOSS);
    for (SimMember host : set.hosts) {
      if (host.isRunning() && !host.isPaused()) {
        host.losePower(random.nextInt(3) == 0);
        startAgainLater(host);
      }
    }
    return true;
  }

  /**
   * The disk fails in the middle of a write, and the power with it. The disk is slow before that,
   * so that much is written at once and can be torn.
   */
  private boolean tearTail() {
    SimMember host = victim(random.nextBoolean() ? set.primary() : set.anyHost());
    if (host == null) {
      return false;
    }
    host.slowDisk(true);
    injector.later(100, 2500, () -> failDisk(host));
    return true;
  }

  private void failDisk(SimMember host) {
    host.slowDisk(false);
    if (victim(host) != null) {
      host.failDiskAfter(random.nextInt(FIRST_WRITES));
    }
  }

  /**
   * Kills a process after an injected disk failure. If the power stays on, the next process finds
   * in the page cache what the disk did not write, and often the power fails soon after.
   */
  void endFailed(SimMember host) {
    if (random.nextInt(3) == 0) {
      set.coverage.count(Coverage.Event.POWER_LOSS);
      host.losePower(random.nextInt(3) == 0);
    } else {
      set.coverage.count(Coverage.Event.FORCE_FAILED);
      host.kill();
      injector.later(1000, 20_000, () -> losePower(victim(host)));
    }
    startAgainLater(host);
  }

  private boolean restart() throws IOException {
    SimMember host = victim(set.anyHost());
    if (host == null || host.hasFailingDisk()) {
      // a node that cannot sync its log does not shut down cleanly
      return false;
    }
    set.coverage.count(Coverage.Event.CLEAN_RESTART);
    host.stop();
    startAgainLater(host);
    return true;
  }

  private boolean pause() {
    return pause(victim(set.anyHost()));
  }

  private boolean pausePrimary() {
    return pause(victim(set.primary()));
  }

  private boolean pause(SimMember host) {
    if (host == null) {
      return false;
    }
    set.coverage.count(Coverage.Event.PAUSE);
    host.pause();
    int run = host.listener().number();
    injector.later(
        300,
        15_000,
        () -> {
          if (host.isPaused() && host.listener().number() == run) {
            host.resume();
          }
        });
    return true;
  }

  private boolean slowDisk() {
    SimMember host = set.anyHost();
    set.coverage.count(Coverage.Event.SLOW_DISK);
    host.slowDisk(true);
    injector.later(1000, 15_000, () -> host.slowDisk(false));
    return true;
  }

  private boolean drift() {
    set.coverage.count(Coverage.Event.CLOCK_DRIFT);
    set.anyHost().clock().rate(1 + LARGEST_DRIFT * (2 * random.nextDouble() - 1));
    return true;
  }

  private boolean stepClock() {
    return stepClock(LONGEST_STEP_MILLIS);
  }

  private boolean stepClock(long maxMillis) {
    set.coverage.count(Coverage.Event.CLOCK_STEP);
    SimMember host = set.anyHost();
    host.clock().step(random.nextLong(-maxMillis, maxMillis));
    injector.later(1000, 30_000, () -> host.clock().correct());
    return true;
  }

  /** Starts hosts again that were given up, without data. */
  void emptyLater(List<SimMember> hosts) {
    set.timeline.afterMillis(
        WIPE_AFTER_MILLIS,
        set.operator.run(),
        () ->
            hosts.forEach(
                host -> {
                  set.wipe(host);
                  set.lost.remove(host);
                  start(host);
                }));
  }
}
