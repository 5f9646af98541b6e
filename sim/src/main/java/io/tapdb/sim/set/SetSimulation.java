// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.invariant.InvariantViolation;
import io.tapdb.sim.backup.BackupHost;
import io.tapdb.sim.link.LinkRun;
import io.tapdb.sim.member.MemberTable;
import io.tapdb.sim.member.Strategies;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.report.Violation;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One run of a set, or of two, from one seed: clients write and read while faults are injected, and
 * all invariants are checked after every event; then all faults are healed, and the set has to
 * recover.
 */
public final class SetSimulation {
  /** How many seconds of virtual time faults are injected for by default. */
  public static final int SECONDS = 60;

  private static final long MAX_EVENTS = 20_000_000;

  private final Settings settings;
  private final World world;
  private final EventLoop loop;

  /** What a run has in addition to a set and its clients. */
  public enum Feature {
    /** Members start with version 0.1.0 and are upgraded during the run. */
    UPGRADE,
    /** Members and clients log in, and privileges are enforced. */
    AUTH,
    /** A second set, with links and clones between the two. */
    LINKS,
    /** A host that takes backups, which are restored. */
    BACKUPS,
    /** A time series collection, and an ordinary one that gets the same writes. */
    SERIES,
    /** A collection with search indexes, whose searches are compared with scans. */
    SEARCH,
    /** The members compare their data all the time. */
    COMPARE,
    /** Stores, oplogs, votes and copies are damaged, and no operator helps. */
    DAMAGE,
    /** Reads of stores and oplogs fail for a while, and no byte changes. */
    READ_ERRORS,
    /** Every fault replaces the primary without its noticing, which is otherwise rare. */
    TWO_PRIMARIES,
    /** Every fault replaces the primary for less time than a transaction may take. */
    RETURNING_PRIMARY
  }

  /**
   * The settings of a run.
   *
   * @param members the number of members at first, 0 to let the seed decide
   * @param seconds how long faults are injected
   * @param listener receives what members write to their logs
   * @param table receives the rows of a {@link MemberTable}, or null for none
   */
  public record Settings(
      long seed,
      int members,
      int seconds,
      Strategies strategies,
      Consumer<String> listener,
      Set<Feature> features,
      Consumer<String> table) {
    /** A run with correct members. */
    public static Settings of(long seed) {
      return new Settings(seed, 0, SECONDS, Strategies.HONEST, event -> {}, Set.of(), null);
    }

    public Settings withMembers(int count) {
      return new Settings(seed, count, seconds, strategies, listener, features, table);
    }

    public Settings withSeconds(int count) {
      return new Settings(seed, members, count, strategies, listener, features, table);
    }

    public Settings withStrategies(Strategies other) {
      return new Settings(seed, members, seconds, other, listener, features, table);
    }

    public Settings withListener(Consumer<String> other) {
      return new Settings(seed, members, seconds, strategies, other, features, table);
    }

    /** Returns these settings with one more feature. */
    public Settings with(Feature feature) {
      Set<Feature> more = EnumSet.of(feature);
      more.addAll(features);
      return new Settings(seed, members, seconds, strategies, listener, more, table);
    }

    /** Returns these settings with members that are upgraded one by one. */
    public Settings withUpgrade() {
      return with(Feature.UPGRADE);
    }

    /** Returns these settings with access control. */
    public Settings withAuth() {
      return with(Feature.AUTH);
    }

    boolean has(Feature feature) {
      return features.contains(feature);
    }

    boolean auth() {
      return has(Feature.AUTH);
    }

    /** Returns these settings with a table of what happens to the members. */
    public Settings withTable(Consumer<String> rows) {
      return new Settings(seed, members, seconds, strategies, listener, features, rows);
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
    this.world = World.draw(settings);
    this.loop = new EventLoop(world, replayOptions(), MAX_EVENTS);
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
    } catch (IOException | RuntimeException | InvariantViolation broken) {
      if (simulation.world.sets.stream().anyMatch(set -> set.losses.isLossAllowed())) {
        return simulation.outcome(" (ended after a loss that the guarantees allow)");
      }
      throw broken instanceof Violation violation
          ? violation
          : simulation.loop.violation(broken.getClass().getSimpleName(), broken.toString(), broken);
    }
  }

  private Outcome run() throws IOException {
    Upgrade upgrade = new Upgrade(loop, world.sets.getFirst());
    if (settings.has(Feature.UPGRADE)) {
      upgrade.prepare();
    }
    for (SimSet set : world.sets) {
      new SetInitiation(loop, set).run();
    }
    if (settings.has(Feature.UPGRADE)) {
      upgrade.begin();
    }
    List<SetAccess> access = world.sets.stream().map(set -> new SetAccess(loop, set)).toList();
    if (settings.auth()) {
      access.forEach(SetAccess::createUsers);
      access.forEach(SetAccess::begin);
    }
    Optional<LinkRun> links = Optional.ofNullable(world.links);
    Optional<BackupHost> backups = Optional.ofNullable(world.backups);
    links.ifPresent(LinkRun::prepare);
    links.ifPresent(run -> await(run::unfinished));
    links.ifPresent(LinkRun::begin);
    backups.ifPresent(BackupHost::begin);
    // two sets are slow enough without them
    boolean withWatchers = links.isEmpty() || settings.seed() % 4 == 0;
    world.sets.forEach(set -> set.begin(withWatchers));
    loop.runFor(settings.seconds() * 1000L);
    access.forEach(SetAccess::rest);
    world.sets.forEach(SimSet::rest);
    links.ifPresent(LinkRun::rest);
    backups.ifPresent(BackupHost::rest);
    recover();
    links.ifPresent(run -> await(run::behind));
    backups.ifPresent(BackupHost::takeLast);
    backups.ifPresent(host -> await(host::unfinished));
    if (settings.has(Feature.UPGRADE)) {
      upgrade.end();
    }
    return outcome("");
  }

  private void recover() throws IOException {
    List<RecoveryCheck> checks =
        world.sets.stream().map(set -> new RecoveryCheck(loop, set)).toList();
    for (RecoveryCheck check : checks) {
      check.healAll();
    }
    checks.forEach(RecoveryCheck::run);
  }

  /** Lets time pass until nothing is outstanding, for as long as a set may take to recover. */
  private void await(Supplier<List<String>> outstanding) {
    long bound =
        world.sets.stream().mapToLong(set -> set.plan.recoveryMillis()).max().orElseThrow();
    if (!loop.runUntil(bound, () -> outstanding.get().isEmpty())) {
      throw loop.violation("Liveness", "after " + bound + " ms: " + outstanding.get(), null);
    }
  }

  private Outcome outcome(String remark) {
    int faults = world.sets.stream().mapToInt(set -> set.injector.injected()).sum();
    String summary =
        String.format(
            Locale.ROOT,
            "seed %d%s: %s, %d s, %d events, %d faults; %s; trace %s",
            settings.seed(),
            remark,
            String.join(" and ", world.sets.stream().map(SimSet::toString).toList()),
            world.timeline.millis() / 1000,
            world.timeline.steps(),
            faults,
            world.coverage,
            world.trace.hash());
    return new Outcome(
        world.trace.hash(), world.coverage, faults, world.timeline.millis(), summary);
  }

  private String replayOptions() {
    StringBuilder options = new StringBuilder("--members " + settings.members());
    if (settings.seconds() != SECONDS) {
      options.append(" --steps ").append(settings.seconds());
    }
    for (Feature feature : EnumSet.range(Feature.AUTH, Feature.READ_ERRORS)) {
      if (settings.has(feature)) {
        options.append(" --").append(feature.name().toLowerCase(Locale.ROOT).replace('_', '-'));
      }
    }
    return options.toString();
  }
}
