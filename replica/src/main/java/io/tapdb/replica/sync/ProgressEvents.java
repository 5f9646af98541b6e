// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.core.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reports the progress of this member and its followers to the election core, with at most one
 * event pending. The core does not base votes on these events.
 */
final class ProgressEvents {
  private final Progress progress;
  private final DataEvents events;
  private final AtomicBoolean queued = new AtomicBoolean();
  private final Map<Integer, Event> reported = new TreeMap<>();
  private Event.LogMoved ownReported;

  ProgressEvents(Progress progress, DataEvents events) {
    this.progress = progress;
    this.events = events;
  }

  /** There is progress; on any thread. */
  void moved() {
    if (queued.compareAndSet(false, true)) {
      events.reportLatest(this::collect);
    }
  }

  private synchronized List<Event> collect() {
    queued.set(false);
    List<Event> news = new ArrayList<>();
    Event.LogMoved own = new Event.LogMoved(progress.own(), progress.committed());
    if (!own.equals(ownReported)) {
      ownReported = own;
      news.add(own);
    }
    for (Progress.Row row : progress.others()) {
      Event seen = new Event.ProgressSeen(row.memberId(), row.log(), row.term());
      if (!seen.equals(reported.put(row.memberId(), seen))) {
        news.add(seen);
      }
    }
    return news;
  }
}
