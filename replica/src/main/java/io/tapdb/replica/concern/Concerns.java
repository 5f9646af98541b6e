// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.concern;

import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.Workers;

/**
 * The read and write concern handling of a node.
 *
 * @param waiters acknowledgements that wait for other members
 * @param rounds linearizable reads that wait for other members
 * @param defaults the concerns of requests that name none
 * @param reads chooses the snapshot of a read
 */
public record Concerns(
    ConcernWaiters waiters, LeadershipRounds rounds, ConcernDefaults defaults, ReadConcern reads) {

  /** Creates them for a node with that membership and data. */
  public static Concerns of(
      Membership member, NodeData data, Parameters parameters, NodeClock clock, Workers workers) {
    ConcernDefaults defaults = new ConcernDefaults(data, member);
    return new Concerns(
        new ConcernWaiters(member, clock, workers),
        new LeadershipRounds(member),
        defaults,
        new ReadConcern(data, member, parameters, defaults));
  }

  /** Subscribes to progress. */
  public void start() {
    waiters.start();
    rounds.start();
  }

  /** Ends the waits of operations that were killed or exceeded their time limit. */
  public void endStopped() {
    waiters.endStopped();
    rounds.endStopped();
  }

  /** Ends all waits, because the node shuts down. */
  public void close() {
    rounds.close();
    waiters.close();
  }
}
