// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.sim.client.SimClient;
import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.member.MemberTable;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.member.Strategies;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.report.Violation;
import io.tapdb.sim.time.ProcessRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One run of a set from one seed: clients write and read while faults are injected, and all
 * invariants are checked after every event; then all faults are healed, and the set has to recover.
 */
public final class SetSimulation {
  /** How many seconds of virtual time faults are injected for by default. */
  public static final int SECONDS = 60;

  private static final long MICROS_PER_MILLI = 1000;
  private static final long POLL_MILLIS = 50;
  private static final long MOST_EVENTS = 20_000_000;

  private final Settings settings;
  private final SimSet set;
  private final FaultInjector injector;
  private final MemberTable table;

  /**
   * The settings of a run.
   *
   * @param members the number of members at first, 0 to let the seed decide
   * @param seconds how long faults are injected
   * @param listener receives what members write to their logs
   * @param upgrade whether members start with version 0.1.0 and are upgraded during the run
   * @param auth whether members and clients log in, and privileges are enforced
   * @param table receives the rows of a {@link MemberTable}, or null for none
   */
  public record Settings(
      long seed,
      int members,
      int seconds,
      Strategies strategies,
      Consumer<String> listener,
      boolean upgrade,
      boolean auth,
      Consumer<String> table) {
    /** A run with correct members. */
    public static Settings of(long seed) {
      return new Settings(seed, 0, SECONDS, Strategies.HONEST, event -> {}, false, false, null);
    }

    public Settings withMembers(int count) {
      return new Settings(seed, count, seconds, strategies, listener, upgrade, auth, table);
    }

    public Settings withSeconds(int count) {
      return new Settings(seed, members, count, strategies, listener, upgrade, auth, table);
    }

    public Settings withStrategies(Strategies other) {
      return new Settings(seed, members, seconds, other, listener, upgrade, auth, table);
    }

    public Settings withListener(Consumer<String> other) {
      return new Settings(seed, members, seconds, strategies, other, upgrade, auth, table);
    }

    /** Returns these settings with members that are upgraded one by one. */
    public Settings withUpgrade() {
      return new Settings(seed, members, seconds, strategies, listener, true, auth, table);
    }

    /** Returns these settings with access control. */
    public Settings withAuth() {
      return new Settings(seed, members, seconds, strategies, listener, upgrade, true, table);
    }

    /** Returns these settings with a table of what happens to the members. */
    public Settings withTable(Consumer<String> rows) {
      return new Settings(seed, members, seconds, strategies, listener, upgrade, auth, rows);
    }
  }

  /**
   * The result of a run.
   *
   * @param faults the number of injected faults
   * @param millis how long it lasted in virtual time
   */
  public record Outcome(
      String traceHash, Coverage coverage, int faults, long millis, String summary) {}

  private SetSimulation(Settings settings) {
    this.settings = settings;
    this.set = new SimSet(settings);
    this.injector = new FaultInjector(set);
    this.table = settings.table() == null ? null : new MemberTable(set.hosts, settings.table());
  }

  /**
   * Runs a seed.
   *
   * @throws Violation when an invariant does not hold
   */
  public static Outcome run(Settings settings) {
    SetSimulation simulation = new SetSimulation(settings);
    try {
      return simulation.run();
    } catch (Violation violation) {
      throw violation;
    } catch (IOException | RuntimeException broken) {
      throw simulation.violation(broken.getClass().getSimpleName(), broken.toString(), broken);
    }
  }

  private Outcome run() throws IOException {
    Upgrade upgrade = new Upgrade(this, set);
    if (settings.upgrade()) {
      upgrade.prepare();
    }
    new SetInitiation(this, set).run();
    if (settings.upgrade()) {
      upgrade.begin();
    }
    SetAccess access = new SetAccess(this, set);
    if (settings.auth()) {
      access.createUsers();
      access.begin();
    }
    set.clients.forEach(SimClient::begin);
    set.watchers.begin();
    injector.begin();
    runFor(settings.seconds() * 1000L);
    injector.end();
    access.rest();
    set.clients.forEach(SimClient::rest);
    set.watchers.rest();
    new RecoveryCheck(this, set).run();
    if (settings.upgrade()) {
      upgrade.end();
    }
    return outcome();
  }

  private Outcome outcome() {
    String summary =
        String.format(
            Locale.ROOT,
            "seed %d: %d members%s, %d s, %d events, %d faults; %s; trace %s",
            settings.seed(),
            set.plan.members(),
            set.plan.arbiter() ? " with an arbiter" : "",
            set.timeline.millis() / 1000,
            set.timeline.steps(),
            injector.injected(),
            set.coverage,
            set.trace.hash());
    return new Outcome(
        set.trace.hash(), set.coverage, injector.injected(), set.timeline.millis(), summary);
  }

  /** Lets that much virtual time pass. */
  void runFor(long millis) {
    long end = set.timeline.now() + millis * MICROS_PER_MILLI;
    while (step(end)) {
      // each event is checked by itself
    }
  }

  /** Lets time pass until the condition holds; false if it does not within that time. */
  boolean runUntil(long millis, BooleanSupplier so) {
    long end = set.timeline.millis() + millis;
    while (!so.getAsBoolean()) {
      if (set.timeline.millis() >= end) {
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
    if (set.timeline.steps() > MOST_EVENTS) {
      throw violation("Liveness", "the set does not come to rest", null);
    }
    if (table != null) {
      table.update(set.timeline.millis());
    }
    ProcessRun run = set.timeline.last();
    if (run.owner() < set.hosts.size()) {
      check(set.hosts.get(run.owner()));
    } else {
      requireNone("MajorityReads", set.reads.problems());
      requireNone("ExactlyOnce", set.once.problems());
      requireNone("Snapshots", set.snapshots.problems());
      requireNone("Causality", set.diaries.problems());
      requireNone("Streams", set.watchers.problems());
    }
    return true;
  }

  /**
   * An exception that escapes because of a disk that was told to fail ends the process, and is no
   * violation.
   */
  private boolean stepThroughFailures(long until) {
    try {
      return set.timeline.step(until);
    } catch (RuntimeException escaped) {
      int owner = set.timeline.last().owner();
      if (owner >= set.hosts.size() || !set.hosts.get(owner).hasFailingDisk()) {
        throw escaped;
      }
      set.hosts.get(owner).fault(escaped);
      return true;
    }
  }

  private void check(SimMember member) {
    if (member.isRunning()) {
      checkLaws(member);
    }
    injector.endFailed(member);
    if (!member.faults().isEmpty()) {
      Throwable fault = member.faults().getFirst();
      throw violation("Fault", member + " stopped: " + fault, fault);
    }
    if (!member.errors().isEmpty()) {
      throw violation("InternalError", member + ": " + member.errors().getFirst(), null);
    }
  }

  private void checkLaws(SimMember member) {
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
  void requireNone(String invariant, List<String> problems) {
    if (!problems.isEmpty()) {
      throw violation(invariant, problems.getFirst(), null);
    }
  }

  Violation violation(String invariant, String problem, Throwable cause) {
    return new Violation(
        invariant,
        String.format(
            Locale.ROOT,
            "seed %d, after %d ms: %s: %s | replay: tapdb sim --seed %d --members %d%s%s",
            settings.seed(),
            set.timeline.millis(),
            invariant,
            problem,
            settings.seed(),
            settings.members(),
            settings.seconds() == SECONDS ? "" : " --steps " + settings.seconds(),
            settings.auth() ? " --auth" : ""),
        cause);
  }
}
