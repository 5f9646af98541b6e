// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life;

import io.tapdb.invariant.InvariantViolation;
import io.tapdb.sim.life.fault.Nemesis;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Machines;
import io.tapdb.sim.life.model.PairCoverage;
import io.tapdb.sim.life.model.Workload;
import io.tapdb.sim.life.operator.Maintenance;
import io.tapdb.sim.life.operator.OnCall;
import io.tapdb.sim.link.LinkRun;
import io.tapdb.sim.report.Violation;
import io.tapdb.sim.set.EventLoop;
import io.tapdb.sim.set.SetAccess;
import io.tapdb.sim.set.SetInitiation;
import io.tapdb.sim.set.SetSimulation;
import io.tapdb.sim.set.SimSet;
import io.tapdb.sim.set.World;
import io.tapdb.sim.time.StartDate;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Months in the life of a set, of which some days are played and the rest is skipped. */
public final class Life {
  private static final long HOUR_MILLIS = 3_600_000;
  private static final long DAY_MILLIS = 24 * HOUR_MILLIS;
  private static final long MAX_EVENTS_A_DAY = 5_000_000;

  /** Scheduled scrubs and comparisons wait until a node has run for ten minutes. */
  private static final long UNDISTURBED_MILLIS = 610_000;

  private final LifePlan plan;
  private final RandomGenerator random;
  private final Topology topology;
  private final World world;
  private final List<SimSet> sets = new ArrayList<>();
  private final EventLoop loop;
  private final Deployment deployment;
  private final List<Workload> workloads;
  private final Maintenance maintenance;
  private final Nemesis nemesis;
  private final List<OnCall> onCall = new ArrayList<>();

  /** The result of a life in which all guarantees have held. */
  public record Outcome(String traceHash, PairCoverage pairs, String summary) {}

  private Life(LifePlan plan, Consumer<String> log) {
    this.plan = plan;
    this.random = World.random(~plan.seed());
    this.topology = Topology.draw(random);
    SetSimulation.Settings settings = SetSimulation.Settings.of(plan.seed()).withListener(log);
    this.world =
        new World(
            has(Feature.AUTH) ? settings.withAuth() : settings,
            World.random(random.nextLong()),
            StartDate.ofLife(plan.seed()));
    sets.add(world.addSet(topology.plan(1), parameters()));
    if (has(Feature.STANDBY)) {
      sets.add(world.addSet(topology.standby().plan(0), LinkRun.ofReplica(sets.getFirst().hosts)));
    }
    this.loop = new EventLoop(world, plan.options(), MAX_EVENTS_A_DAY * (plan.days() + 1));
    this.deployment =
        new Deployment(world, loop, sets, plan.features(), World.random(random.nextLong()), log);
    this.maintenance = new Maintenance(deployment, new Machines(sets.getFirst()));

    this.nemesis = new Nemesis(deployment, world.network, sets, plan.faults());

    onCall.add(new OnCall(deployment, deployment.newClient(), new Machines(sets.getFirst())));
    if (has(Feature.STANDBY)) {
      onCall.add(new OnCall(deployment, deployment.newStandbyClient(), new Machines(sets.get(1))));
    }

    this.workloads = new Workloads(deployment, world, sets).all();
  }

  /**
   * Plays a life.
   *
   * @param log receives the members' logs, the faults and the operator's steps
   * @throws Violation when a guarantee or an invariant does not hold
   */
  public static Outcome play(LifePlan plan, Consumer<String> log) {
    Life life = new Life(plan, log);
    try {
      life.setUp();
      for (int day = 1; day <= plan.days(); day++) {
        life.skipToNextDay();
        life.playDay(day);
      }
      return life.outcome();
    } catch (Violation violation) {
      throw violation;
    } catch (IOException | RuntimeException | InvariantViolation broken) {
      throw life.loop.violation(broken.getClass().getSimpleName(), broken.toString(), broken);
    }
  }

  private boolean has(Feature feature) {
    return plan.features().contains(feature);
  }

  private Map<String, String> parameters() {
    Map<String, String> all = new TreeMap<>();
    all.put("scrubIntervalSecs", has(Feature.SCRUBS) ? passInterval() : "0");
    all.put("comparisonIntervalSecs", has(Feature.COMPARISONS) ? passInterval() : "0");
    if (has(Feature.EXPIRY)) {
      all.put("ttlMonitorSleepSecs", "10");
    }
    if (!has(Feature.HEALING)) {
      all.put("maxHealingsPerDay", "0");
    }
    if (has(Feature.STANDBY)) {
      all.putAll(LinkRun.OF_ORIGIN);
    }
    return all;
  }

  /** A day, or so few seconds that passes come round while faults are in effect. */
  private String passInterval() {
    return String.valueOf(random.nextBoolean() ? 86_400 : random.nextInt(20, 60));
  }

  private void setUp() throws IOException {
    deployment.log("%s; %s", topology, plan);
    for (SimSet set : sets) {
      Topology members = set == sets.getFirst() ? topology : topology.standby();
      new SetInitiation(loop, set).run(members.config(set));
      if (has(Feature.AUTH)) {
        new SetAccess(loop, set).createUsers();
      }
    }
    workloads.forEach(Workload::setUp);
  }

  /** Some skips are short, so that the limits of one calendar day are reached. */
  private void skipToNextDay() {
    if (random.nextInt(2 * LifePlan.DAYS) == 0) {
      loop.runFor(UNDISTURBED_MILLIS);
    }
    world.timeline.skipWallTime(
        switch (random.nextInt(3)) {
          case 0 -> random.nextLong(3 * HOUR_MILLIS);
          case 1 -> DAY_MILLIS;
          default -> random.nextLong(DAY_MILLIS, 60 * DAY_MILLIS);
        });
  }

  private void playDay(int day) {
    deployment.log("day %d, %s", day, Instant.ofEpochMilli(deployment.wallMillis()));
    workloads.forEach(Workload::start);
    nemesis.start();
    maintenance.run();
    loop.runFor(random.nextLong(15_000, 45_000));
    nemesis.stop();

    deployment.log("only lasting faults are left: %s", deployment.faults().kinds());
    loop.runFor(3L * topology.electionTimeoutMillis());
    workloads.forEach(Workload::probe);
    maintenance.resyncAnyMember();
    onCall.forEach(OnCall::restoreService);

    deployment.log("the set is repaired");
    workloads.forEach(Workload::stop);
    workloads.forEach(Workload::verify);
  }

  private Outcome outcome() {
    String summary =
        String.format(
            Locale.ROOT,
            "seed %d: %s; %s; %d calendar days, %d s played, %d events, %d pairs; trace %s",
            plan.seed(),
            topology,
            plan,
            (deployment.wallMillis() - world.timeline.startDate()) / DAY_MILLIS,
            deployment.millis() / 1000,
            world.timeline.steps(),
            deployment.pairs().reached(),
            world.trace.hash());
    return new Outcome(world.trace.hash(), deployment.pairs(), summary);
  }
}
