// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.fault;

import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.RequestLoop;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.set.FaultKind;
import io.tapdb.sim.set.SimSet;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Injects the kinds of faults that a life has drawn. Lasting ones strike only the main set. */
public final class Nemesis {
  private static final long MAX_PAUSE_MILLIS = 12_000;
  private static final long MAX_FAULT_MILLIS = 120_000;
  private static final long MAX_COPY_MILLIS = 30_000;
  private static final int[] LASTING_A_DAY = {0, 1, 2, 2, 3, 3};
  private static final Set<FaultKind> OF_STORAGE =
      Set.of(
          FaultKind.LOW_DISK_SPACE,
          FaultKind.STORE_DAMAGE,
          FaultKind.OPLOG_DAMAGE,
          FaultKind.SILENT_CORRUPTION);

  /** These show in what a later fault leads to, so they come first. */
  private static final Set<FaultKind> LATENT =
      Set.of(FaultKind.LOW_DISK_SPACE, FaultKind.SILENT_CORRUPTION);

  private final Deployment deployment;
  private final List<SimSet> sets;
  private final RandomGenerator random;
  private final List<FaultKind> transientKinds;
  private final List<FaultKind> lastingKinds;
  private final RequestLoop storm;
  private final RequestLoop failures;
  private final RequestLoop badDisk;
  private final Targets targets;
  private final MachineFaults machines;
  private final DataFaults data;
  private final Queue<FaultKind> due = new ArrayDeque<>();

  public Nemesis(
      Deployment deployment, SimNetwork network, List<SimSet> sets, Set<FaultKind> kinds) {
    this.deployment = deployment;
    this.sets = sets;
    this.random = deployment.newRandom();
    this.transientKinds = kinds.stream().filter(FaultKind::isTransient).toList();
    this.lastingKinds =
        kinds.stream()
            .filter(kind -> !kind.isTransient())
            .filter(kind -> kind != FaultKind.SEARCH_FILE_LOSS || deployment.has(Feature.SEARCH))
            .toList();
    this.storm = new RequestLoop(deployment, MAX_PAUSE_MILLIS, this::injectTransient);
    this.failures = new RequestLoop(deployment, MAX_PAUSE_MILLIS, this::injectLasting);
    this.targets = new Targets(deployment, sets.getFirst(), random);
    this.machines = new MachineFaults(targets, network);
    this.data = new DataFaults(targets);
    this.badDisk =
        new RequestLoop(
            deployment,
            2000,
            done -> {
              data.damageBadDisk();
              done.run();
            });
  }

  /** Begins the faults of a day. */
  public void start() {
    // on such a day a member heals so often that it reaches its limit
    boolean hasBadDisk = lastingKinds.contains(FaultKind.STORE_DAMAGE) && random.nextInt(10) == 0;
    if (hasBadDisk) {
      badDisk.start();
    }
    long copyMillis = hasBadDisk ? 1000 : random.nextLong(3000, MAX_COPY_MILLIS);
    sets.getFirst().hosts.forEach(host -> host.speed().delayCopies(copyMillis));
    if (!transientKinds.isEmpty() && random.nextInt(4) > 0) {
      storm.start();
    }
    if (!lastingKinds.isEmpty()) {
      due.addAll(drawLasting());
      failures.start();
    }
  }

  /** Faults of storage mostly do harm in combination, so some days have most of those. */
  private List<FaultKind> drawLasting() {
    List<FaultKind> ofStorage = lastingKinds.stream().filter(OF_STORAGE::contains).toList();
    int count = LASTING_A_DAY[random.nextInt(LASTING_A_DAY.length)];
    Stream<FaultKind> kinds =
        !ofStorage.isEmpty() && random.nextInt(3) == 0
            ? ofStorage.stream().filter(kind -> random.nextInt(5) > 0)
            : random.ints(count, 0, lastingKinds.size()).mapToObj(lastingKinds::get);
    return kinds.sorted(Comparator.comparing(kind -> !LATENT.contains(kind))).toList();
  }

  private void injectTransient(Runnable done) {
    FaultKind kind = transientKinds.get(random.nextInt(transientKinds.size()));
    SimSet set = sets.get(random.nextInt(sets.size()));
    deployment.log("fault %s in %s", kind, set.name);
    set.injector.inject(kind);
    done.run();
  }

  private void injectLasting(Runnable done) {
    for (FaultKind kind : due) {
      if (targets.candidates(kind).stream().anyMatch(host -> inject(kind, host))) {
        due.remove(kind);
        break;
      }
    }
    done.run();
  }

  /** False if the fault cannot strike that host now. */
  private boolean inject(FaultKind kind, SimMember host) {
    return switch (kind) {
      case DEAD_HOST -> machines.kill(host);
      case LASTING_PARTITION -> machines.partition(host);
      case CLOSED_PORT -> machines.closePort(host);
      case STARVATION -> machines.starve(host);
      case FULL_DISK -> machines.fillDisk(kind, host);
      case LOW_DISK_SPACE -> machines.runLowOnSpace(host);
      case SEARCH_FILE_LOSS -> machines.loseSearchFiles(host);
      case STORE_DAMAGE -> data.damageStores(host);
      case OPLOG_DAMAGE -> data.damageOplog(host);
      case SILENT_CORRUPTION -> data.corrupt(host);
      default -> throw new IllegalArgumentException(kind + " is transient");
    };
  }

  /**
   * Injects no more faults, and waits until the transient ones have ended with all their effects.
   */
  public void stop() {
    storm.stop();
    failures.stop();
    badDisk.stop();
    due.clear();
    do {
      deployment.runUntil(MAX_FAULT_MILLIS, () -> !deployment.faults().hasTransient());
      sets.forEach(set -> set.injector.settle());
    } while (deployment.faults().hasTransient());
  }
}
