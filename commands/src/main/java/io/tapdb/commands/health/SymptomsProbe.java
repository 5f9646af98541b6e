// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.replica.concern.ConcernWaiters;
import io.tapdb.replica.flow.FlowControl;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.node.FeatureLevels;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.Progress;
import java.util.concurrent.TimeUnit;

/** Samples the state of replication and of writes, as input for the {@link Diagnosis}. */
public final class SymptomsProbe {
  private final Membership member;
  private final FlowControl flow;
  private final ConcernWaiters waiters;
  private final WritePathProbe writePath;
  private final FeatureLevels levels;
  private final NodeClock clock;

  public SymptomsProbe(
      Membership member,
      FlowControl flow,
      ConcernWaiters waiters,
      WritePathProbe writePath,
      FeatureLevels levels,
      NodeClock clock) {
    this.member = member;
    this.flow = flow;
    this.waiters = waiters;
    this.writePath = writePath;
    this.levels = levels;
    this.clock = clock;
  }

  Symptoms sample(SetView view) {
    Progress progress = member.progress();
    return new Symptoms(
        view,
        progress.rows(),
        progress.own().applied(),
        progress.committed(),
        flow.status(),
        new Symptoms.Waiting(waiters.olderThan(Symptoms.Waiting.USUAL_MILLIS), writePath.sample()),
        new Symptoms.Levels(levels.current(), member.reportedLevels()),
        member.whyUnformed(),
        member.whyUnplaced(),
        TimeUnit.NANOSECONDS.toMillis(clock.nanos()));
  }
}
