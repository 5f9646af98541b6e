// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import io.tapdb.document.bson.Value;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.session.ClusterClock;

/** Advances the clocks of this member to the cluster time that the client knows. */
public final class ClusterTimeStep implements Step {
  private final ClusterClock clock;
  private final NodeData data;
  private final Parameters parameters;

  public ClusterTimeStep(ClusterClock clock, NodeData data, Parameters parameters) {
    this.clock = clock;
    this.data = data;
    this.parameters = parameters;
  }

  @Override
  public boolean pass(Invocation invocation, Steps.Rest rest) {
    Value clusterTime = invocation.fields().clusterTime();
    if (!clusterTime.isMissing() && invocation.clearance() != Clearance.ANONYMOUS) {
      clock.receive(clusterTime, parameters.clockDriftSecs.get());
      // whatever is written here from now on is later
      data.engine().role().advanceClock(clock.known());
      invocation.includeTimes();
    } else if (invocation.session() != null) {
      invocation.includeTimes();
    }
    return true;
  }
}
