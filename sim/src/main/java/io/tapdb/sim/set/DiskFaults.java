// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.sim.member.DiskSnapshot;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import java.util.List;

/** Members come back with an empty disk, or with an older snapshot of theirs. */
final class DiskFaults {
  private final SimSet set;
  private final FaultInjector injector;
  private final ProcessFaults processes;

  DiskFaults(SimSet set, FaultInjector injector, ProcessFaults processes) {
    this.set = set;
    this.injector = injector;
    this.processes = processes;
  }

  List<Fault> all() {
    return List.of(this::wipe, this::wipeBehindPrimary, this::setBack, this::emptyStale);
  }

  private boolean wipe() {
    return wipe(processes.victim(set.anyHost()));
  }

  /**
   * A member lags while the others commit. Then one of those loses its disk and the primary dies,
   * so that the set is tempted to go on without the write.
   */
  private boolean wipeBehindPrimary() {
    SimMember lagging = processes.victim(set.anyHost());
    if (lagging == null || lagging == set.primary()) {
      return false;
    }
    lagging.kill();
    injector.later(
        500,
        4000,
        () -> {
          SimMember primary = set.primary();
          List<SimMember> others =
              set.hosts.stream().filter(host -> host != primary && holdsAll(host)).toList();
          if (primary != null && !primary.isPaused() && !others.isEmpty()) {
            primary.kill();
            injector.later(8000, 25_000, () -> processes.start(primary));
            wipe(others.get(set.random.nextInt(others.size())));
          }
          processes.start(lagging);
        });
    return true;
  }

  private boolean holdsAll(SimMember host) {
    return host.isRunning() && !host.isPaused() && set.holdsAllCommitted(host);
  }

  /** Wipes a member that is too stale. */
  private boolean emptyStale() {
    for (SimMember host : set.hosts) {
      if (host.isRunning() && host.view().core().role().tooStale()) {
        return wipe(processes.victim(host));
      }
    }
    return false;
  }

  private boolean wipe(SimMember host) {
    return replaceDisk(host, () -> set.wipe(host));
  }

  private boolean setBack() {
    SimMember host = set.anyHost();
    DiskSnapshot snapshot = new DiskSnapshot(host);
    injector.later(
        500, 20_000, () -> replaceDisk(processes.victim(host), () -> setBack(host, snapshot)));
    return true;
  }

  private void setBack(SimMember host, DiskSnapshot snapshot) {
    set.coverage.count(Coverage.Event.MEMBER_SET_BACK);
    snapshot.restore();
    set.invariants.forEach(invariant -> invariant.wiped(host));
    set.losses.setBack(host);
  }

  private boolean replaceDisk(SimMember host, Runnable replacement) {
    if (host == null) {
      return false;
    }
    host.kill();
    injector.later(
        1,
        set.random.nextBoolean() ? 500 : 12_000,
        () -> {
          if (!host.isRunning() && set.losses.isCovered(host)) {
            replacement.run();
          }
          processes.start(host);
        });
    return true;
  }
}
