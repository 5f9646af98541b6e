// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.member.MemberTable;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Violation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs the events of a {@link World}, and checks all invariants after each. */
public final class EventLoop {
  private static final long MICROS_PER_MILLI = 1000;
  private static final long POLL_MILLIS = 50;

  private final World world;
  private final String replayOptions;
  private final long maxEvents;
  private final MemberTable table;

  /**
   * A loop for a world that has all its sets.
   *
   * @param replayOptions the options of {@code tapdb sim}, besides the seed, that repeat the run
   * @param maxEvents a run with more events is taken for a livelock
   */
  public EventLoop(World world, String replayOptions, long maxEvents) {
    this.world = world;
    this.replayOptions = replayOptions;
    this.maxEvents = maxEvents;
    Consumer<String> rows = world.settings.table();
    this.table =
        rows == null ? null : new MemberTable(world.hosts(), world.timeline.startDate(), rows);
  }

  /** Lets that much virtual time pass. */
  public void runFor(long millis) {
    long end = world.timeline.now() + millis * MICROS_PER_MILLI;
    while (step(end)) {
      // each event is checked by itself
    }
  }

  /** Lets time pass until the condition holds; false if it does not within that time. */
  public boolean runUntil(long millis, BooleanSupplier so) {
    long end = world.timeline.millis() + millis;
    while (!so.getAsBoolean()) {
      if (world.timeline.millis() >= end) {
        return false;
      }
      runFor(POLL_MILLIS);
    }
    return true;
  }

  private boolean step(long until) {
    if (!stepThroughFailures(until)) {
      return false;
    }
    if (world.timeline.steps() > maxEvents) {
      throw violation("Liveness", "the set does not come to rest", null);
    }
    if (table != null) {
      table.update(world.timeline.millis());
    }
    int owner = world.timeline.last().owner();
    SimSet set = world.setAt(owner);
    if (set != null) {
      check(set, SimMember.at(set.hosts, owner));
    } else {
      world.sets.forEach(this::checkClients);
      if (world.backups != null) {
        requireNone("BackupIsHistory", world.backups.problems());
      }
    }
    return true;
  }

  private void checkClients(SimSet set) {
    requireNone("MajorityReads", set.reads.problems());
    requireNone("ExactlyOnce", set.once.problems());
    requireNone("Snapshots", set.snapshots.problems());
    requireNone("Causality", set.diaries.problems());
    requireNone("Streams", set.watchers.problems());
    set.searches.ifPresent(client -> requireNone("SearchEqualsScan", client.problems()));
  }

  /**
   * An exception that escapes because of a disk that was told to fail ends the process, and is no
   * violation.
   */
  private boolean stepThroughFailures(long until) {
    try {
      return world.timeline.step(until);
    } catch (RuntimeException escaped) {
      int owner = world.timeline.last().owner();
      SimSet set = world.setAt(owner);
      if (set == null || !SimMember.at(set.hosts, owner).hasFailingDisk()) {
        throw escaped;
      }
      SimMember.at(set.hosts, owner).fault(escaped);
      return true;
    }
  }

  private void check(SimSet set, SimMember member) {
    if (member.isRunning()) {
      checkInvariants(set, member);
    }
    set.injector.endFailed(member);
    if (!member.faults().isEmpty()) {
      Throwable fault = member.faults().getFirst();
      throw violation("Fault", member + " stopped: " + fault, fault);
    }
    if (!member.errors().isEmpty()) {
      throw violation("InternalError", member + ": " + member.errors().getFirst(), null);
    }
  }

  private void checkInvariants(SimSet set, SimMember member) {
    for (Invariant invariant : set.invariants) {
      List<String> problems;
      try {
        problems = invariant.after(member);
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
      if (!problems.isEmpty()) {
        throw violation(invariant.getClass().getSimpleName(), problems.getFirst(), null);
      }
    }
  }

  /** Ends the run if something does not hold. */
  public void requireNone(String invariant, List<String> problems) {
    if (!problems.isEmpty()) {
      throw violation(invariant, problems.getFirst(), null);
    }
  }

  /** A violation at this moment, with the command that replays it; the cause may be null. */
  public Violation violation(String invariant, String problem, Throwable cause) {
    long seed = world.settings.seed();
    return new Violation(
        invariant,
        String.format(
            Locale.ROOT,
            "seed %d, after %d ms: %s: %s | replay: tapdb sim --seed %d %s",
            seed,
            world.timeline.millis(),
            invariant,
            problem,
            seed,
            replayOptions),
        cause);
  }
}
