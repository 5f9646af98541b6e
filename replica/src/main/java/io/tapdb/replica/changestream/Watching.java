// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.Workers;
import io.tapdb.replica.sync.Progress;

/**
 * A node's change streams, and the signals for its requests that wait for data.
 *
 * @param requests those that wait
 * @param times signals that data of a certain time have come
 * @param cursors signals for cursors at the end of their collection
 * @param tail the newest stable entries of the oplog
 * @param streams the change streams
 */
public record Watching(
    WaitingRequests requests,
    TimeSignals times,
    CursorSignals cursors,
    OplogTail tail,
    ChangeStreams streams) {
  /** The parts for a member of a set, or for a standalone node. */
  public static Watching of(Workers workers, NodeClock clock, Membership member, NodeData data) {
    Progress progress = member.progress();
    TimeSignals times = new TimeSignals(progress);
    OplogTail tail =
        member.isInSet()
            ? new OplogTail(data, progress::stable, workers)
            : OplogTail.ofStandalone(data, workers);
    progress.onMoved(tail::moved);
    // an entry can be on disk and committed before the lane reports that it is applied
    progress.onAppended(tail::moved);
    return new Watching(
        new WaitingRequests(workers, clock),
        times,
        new CursorSignals(data, times),
        tail,
        new ChangeStreams(
            data,
            tail,
            () -> progress.committed().opTime().timestamp(),
            last -> TokenForm.readByAll(member, data.levels().data(), last)));
  }
}
