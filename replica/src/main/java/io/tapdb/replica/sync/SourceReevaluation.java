// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.MemberView;
import io.tapdb.replica.port.NodeClock;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides when to look for a sync source that is nearer than the current one: after five rounds of
 * heartbeats with the current one, and only a limited number of times an hour.
 */
final class SourceReevaluation {
  private static final int ROUNDS = 5;
  private static final long HOUR_NANOS = 3_600_000_000_000L;

  private final NodeClock clock;
  private final Deque<Long> changes = new ArrayDeque<>();
  private int sourceId = -1;
  private long answersAtStart;

  SourceReevaluation(NodeClock clock) {
    this.clock = clock;
  }

  /** Whether there were enough pings since the last check, or since this source was chosen. */
  boolean isDue(CoreView view, int source) {
    long answers = 0;
    int others = 0;
    for (MemberView member : view.members()) {
      if (!member.self()) {
        answers += member.contact().answers();
        others++;
      }
    }
    if (source != sourceId) {
      sourceId = source;
      answersAtStart = answers;
    }
    if (answers - answersAtStart < (long) ROUNDS * others) {
      return false;
    }
    answersAtStart = answers;
    return true;
  }

  /** Whether another change is allowed; counts it if so. */
  boolean mayChange(long maxPerHour) {
    long now = clock.nanos();
    while (!changes.isEmpty() && now - changes.peek() >= HOUR_NANOS) {
      changes.remove();
    }
    return changes.size() < maxPerHour && changes.add(now);
  }
}
