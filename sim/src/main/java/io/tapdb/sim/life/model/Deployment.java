// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.model;

import com.google.errorprone.annotations.FormatMethod;
import io.tapdb.sim.report.Violation;
import io.tapdb.sim.set.EventLoop;
import io.tapdb.sim.set.SimSet;
import io.tapdb.sim.set.World;
import io.tapdb.sim.time.DriftingClock;
import io.tapdb.sim.time.ProcessRun;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The sets of a life as their users see them: clients, and the passing of time. It gives no access
 * to a node, so a checker that has only this cannot share the product's mistakes.
 */
public final class Deployment {
  private final World world;
  private final EventLoop loop;
  private final List<SimSet> sets;
  private final Set<Feature> features;
  private final RandomGenerator seeds;
  private final Consumer<String> log;
  private final ProcessRun users;
  private final DriftingClock clock;
  private final InjectedFaults faults;
  private final PairCoverage pairs = new PairCoverage();
  private final OperatorLog operatorLog = new OperatorLog();

  /** Keeps log lines in their order, which the events that deliver them need not have. */
  private final Queue<Runnable> unread = new ArrayDeque<>();

  /** A deployment of one set, or of one and its standby. */
  public Deployment(
      World world,
      EventLoop loop,
      List<SimSet> sets,
      Set<Feature> features,
      RandomGenerator seeds,
      Consumer<String> log) {
    this.world = world;
    this.loop = loop;
    this.sets = sets;
    this.features = features;
    this.seeds = seeds;
    this.log = log;
    this.users = new ProcessRun(world.network.addCaller(), 1);
    this.clock = new DriftingClock(world.timeline);
    this.faults = new InjectedFaults(sets);
    if (has(Feature.AUTH)) {
      sets.forEach(set -> set.logins.addTool(users.owner()));
    }
  }

  public boolean has(Feature feature) {
    return features.contains(feature);
  }

  /** A new client of the main set, with all privileges. */
  public Client newClient() {
    return new Client(this, world.network, users, sets.getFirst().hosts);
  }

  /** A new client of the second set, in a life with {@link Feature#STANDBY}. */
  public Client newStandbyClient() {
    return new Client(this, world.network, users, sets.get(1).hosts);
  }

  /** A generator for one part of the life. */
  public RandomGenerator newRandom() {
    return World.random(seeds.nextLong());
  }

  public InjectedFaults faults() {
    return faults;
  }

  public OperatorLog operatorLog() {
    return operatorLog;
  }

  /** The virtual time since the start, without the skipped nights. */
  public long millis() {
    return world.timeline.millis();
  }

  /** The date on a correct wall clock. */
  public long wallMillis() {
    return clock.millis();
  }

  /** Schedules an event of the users. */
  public void later(long millis, Runnable task) {
    world.timeline.afterMillis(millis, users, task);
  }

  /** Passes on each line with that id that any member logs, as a log collector does. */
  public void onLog(int id, Consumer<LogLine> reader) {
    world.readLogs(
        (member, event) -> {
          if (event.id() == id) {
            LogLine line = new LogLine(member.address().toString(), millis(), event.attributes());
            unread.add(() -> reader.accept(line));
            later(0, () -> unread.remove().run());
          }
        });
  }

  /** Lets time pass; not within an event. */
  public void runFor(long millis) {
    loop.runFor(millis);
  }

  /** Lets time pass until the condition holds; false if it does not within that time. */
  public boolean runUntil(long millis, BooleanSupplier condition) {
    return loop.runUntil(millis, condition);
  }

  /**
   * Tries a condition that sends requests every second; false if it does not hold within that time.
   */
  public boolean poll(long millis, BooleanSupplier condition) {
    long end = millis() + millis;
    while (!condition.getAsBoolean()) {
      if (millis() >= end) {
        return false;
      }
      runFor(1000);
    }
    return true;
  }

  /** Records that a feature has just done its work, beside the faults that are in effect. */
  public void reached(Feature feature) {
    faults.kinds().forEach(fault -> pairs.reach(feature, fault));
  }

  public PairCoverage pairs() {
    return pairs;
  }

  /** Writes a line between the members' logs. */
  @FormatMethod
  public void log(String format, Object... values) {
    log.accept(millis() + " life " + String.format(Locale.ROOT, format, values));
  }

  /** What a checker throws, also within an event. */
  @FormatMethod
  public Violation broken(Guarantee guarantee, String format, Object... values) {
    return loop.violation(guarantee.name(), String.format(Locale.ROOT, format, values), null);
  }
}
