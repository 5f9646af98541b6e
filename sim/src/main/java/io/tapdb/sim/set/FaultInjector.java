// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.sim.invariant.IntactIsNotDamaged;
import io.tapdb.sim.member.SimMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Injects random faults one after the other, and ends each after a while. */
public final class FaultInjector {
  private static final long SHORTEST_PEACE_MILLIS = 200;
  private static final long LONGEST_PEACE_MILLIS = 5000;

  private static final int DAMAGE_WEIGHT = 4;
  private static final int READ_ERROR_WEIGHT = 8;

  private final SimSet set;
  private final ProcessFaults processes;
  private final List<Fault> faults = new ArrayList<>();

  /** Null unless files are damaged in this run. */
  private final DamageFaults damage;

  /** Null unless reads fail in this run. */
  private final ReadErrorFaults readErrors;

  private final Map<FaultKind, List<Fault>> byKind = new EnumMap<>(FaultKind.class);

  /** The kind of each scheduled step of a fault that was injected by kind. */
  private final List<FaultKind> scheduled = new ArrayList<>();

  /** The kind of the fault whose step is running, or null. */
  private FaultKind running;

  private boolean over;
  private int injected;

  FaultInjector(SimSet set, SetSimulation.Settings settings) {
    this.set = set;
    this.processes = new ProcessFaults(set, this);
    NetworkFaults networks = new NetworkFaults(set, this);
    ElectionFaults elections = new ElectionFaults(set, this, networks, processes);
    byKind.putAll(networks.byKind());
    byKind.putAll(processes.byKind());
    byKind.put(FaultKind.ELECTION, elections.all());
    byKind.put(FaultKind.READ_ERROR, new ReadErrorFaults(set, this).all());
    this.damage =
        settings.has(SetSimulation.Feature.DAMAGE) ? new DamageFaults(set, this, processes) : null;
    this.readErrors =
        settings.has(SetSimulation.Feature.READ_ERRORS) ? new ReadErrorFaults(set, this) : null;
    if (readErrors != null) {
      faults.addAll(networks.all());
      faults.addAll(processes.all());
      for (int weight = 0; weight < READ_ERROR_WEIGHT; weight++) {
        faults.addAll(readErrors.all());
      }
      return;
    }
    if (damage != null) {
      // no operator takes a member away, which may be the only sound one
      faults.addAll(networks.all());
      faults.addAll(processes.all());
      for (int weight = 0; weight < DAMAGE_WEIGHT; weight++) {
        faults.addAll(damage.all());
      }
      return;
    }
    if (settings.has(SetSimulation.Feature.TWO_PRIMARIES)) {
      faults.add(elections::replaceUnnoticed);
      return;
    }
    if (settings.has(SetSimulation.Feature.RETURNING_PRIMARY)) {
      faults.add(elections::replaceForAMoment);
      return;
    }
    faults.addAll(networks.all());
    faults.addAll(processes.all());
    faults.addAll(new DiskFaults(set, this, processes).all());
    faults.addAll(elections.all());
    faults.addAll(new ConfigFaults(set).all());
    faults.add(new MajorityLoss(set, this, processes)::inject);
  }

  void begin() {
    if (damage != null) {
      damage.searchLater();
    }
    if (readErrors != null) {
      set.invariants.add(new IntactIsNotDamaged());
    }
    injectLater();
  }

  /** Whether a host has none of the damage that was injected. */
  boolean isSound(SimMember host) {
    return damage == null || damage.isSound(host);
  }

  /** Whether no damage that was injected is left. */
  boolean isAllHealed() {
    return damage == null || damage.isAllHealed();
  }

  /** Whether all members have got over the read errors that were injected. */
  boolean haveReadErrorsPassed() {
    return readErrors == null || readErrors.haveAllPassed();
  }

  private void injectLater() {
    later(SHORTEST_PEACE_MILLIS, LONGEST_PEACE_MILLIS, this::injectNext);
  }

  /** Injects no new faults; those in progress come to their end. */
  void end() {
    over = true;
  }

  /** The number of injected faults. */
  int injected() {
    return injected;
  }

  private void injectNext() {
    if (!over) {
      injectOneOf(faults);
      injectLater();
    }
  }

  /** Injects a transient fault of this kind now, if that is possible. */
  public void inject(FaultKind kind) {
    int before = injected;
    runStep(kind, () -> injectOneOf(byKind.get(kind)));
    if (injected > before) {
      // some faults schedule no end, and take effect with the next request or flush
      runStep(kind, () -> later(4000, 5000, () -> {}));
    }
  }

  /** Kills a running node and starts it again soon; meanwhile its files may be changed. */
  public void crash(SimMember host) {
    host.kill();
    runStep(FaultKind.KILL, () -> later(1, 2000, () -> processes.start(host)));
  }

  /** Ends the effects that have no scheduled end. A disk that is about to fail does so now. */
  public void settle() {
    for (SimMember host : set.hosts) {
      host.clock().rate(1);
      host.clock().correct();
      if (host.isRunning() && host.hasFailingDisk()) {
        runStep(FaultKind.POWER_LOSS, () -> processes.endFailed(host));
      }
    }
  }

  /** The kinds given to {@link #inject} whose faults have not ended yet. */
  public List<FaultKind> inProgress() {
    return List.copyOf(scheduled);
  }

  private void injectOneOf(List<Fault> choice) {
    try {
      if (choice.get(set.random.nextInt(choice.size())).inject()) {
        injected++;
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void runStep(FaultKind kind, Runnable step) {
    running = kind;
    step.run();
    running = null;
  }

  /** Ends the process of a host for a moment, unless too many are down. */
  void interrupt(SimMember host) {
    processes.interrupt(host);
  }

  /** Handles a member whose disk was told to fail. */
  void endFailed(SimMember member) {
    if (member.hasFailedAsRequested()) {
      runStep(FaultKind.POWER_LOSS, () -> processes.endFailed(member));
    }
  }

  /** Schedules something after a random time in that range. */
  void later(long fromMillis, long toMillis, Runnable task) {
    long millis = set.random.nextLong(fromMillis, toMillis);
    FaultKind kind = running;
    if (kind != null) {
      scheduled.add(kind);
    }
    set.timeline.afterMillis(
        millis,
        set.operator.run(),
        () -> {
          scheduled.remove(kind);
          runStep(kind, task);
        });
  }
}
