// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.Position;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.data.AppendListener;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.NodeClock;
import java.io.IOException;

/**
 * The oplog of this member as the data plane uses it. The commit lane appends to it on a primary,
 * replication on a secondary. Its newest entries are kept in memory, and {@link Progress} is
 * notified of every change. Thread-safe, but only one thread may append at a time.
 */
final class LocalOplog implements AppendListener {
  /** The overhead of an entry in the oplog. */
  private static final int FRAME_BYTES = 48;

  /** The size, as a power of two, at which an entry takes twice the work of a small one. */
  private static final int WEIGHT_SHIFT = 14;

  private final NodeData data;
  private final RecentEntries recent;
  private final Progress progress;
  private final DataMetrics metrics;
  private final NodeClock clock;
  private final Object stableLock = new Object();
  private volatile OpTime stableReported = OpTime.NULL;
  private volatile RawEntry newest;
  private volatile boolean leading;
  private int entriesOfBatch;
  private long batchBegunNanos;

  LocalOplog(
      NodeData data,
      RecentEntries recent,
      Progress progress,
      DataMetrics metrics,
      NodeClock clock) {
    this.metrics = metrics;
    this.clock = clock;
    this.data = data;
    this.recent = recent;
    this.progress = progress;
  }

  /** Starts listening; the data have been opened. */
  void begin() {
    data.onAppend(this);
    data.onDurable(this::durable);
    progress.onMoved(this::advanceStable);
    opened();
  }

  /** The data have been reopened, perhaps with an oplog that was truncated or replaced. */
  void opened() {
    Oplog log = data.oplog();
    OpTime last = log.last();
    recent.clear(last);
    Position end = endOf(log, last);
    newest = null;
    stableReported = OpTime.NULL;
    metrics.newestTerm.opened(last.term());
    OpTime published = data.engine().published();
    Position applied = published.equals(last) ? end : RawEntry.roughly(published);
    progress.opened(
        new LogPositions(
            end, applied, log.durable().equals(last) ? end : RawEntry.roughly(log.durable())),
        RawEntry.roughly(data.engine().flushed()));
  }

  private static Position endOf(Oplog log, OpTime last) {
    try {
      byte[] entry = log.entry(last);
      return entry == null ? RawEntry.roughly(last) : new RawEntry(last, entry).position();
    } catch (IOException unreadable) {
      // only the wall clock time is missing then; code that needs the entry gets the same error
      return RawEntry.roughly(last);
    }
  }

  NodeData data() {
    return data;
  }

  RecentEntries recent() {
    return recent;
  }

  /** The newest entry, durable or not. */
  OpTime last() {
    return recent.last();
  }

  /** The newest entry that readers see. */
  OpTime applied() {
    return progress.own().applied().opTime();
  }

  LogPositions positions() {
    return progress.own();
  }

  /** Sets whether the commit lane appends, whose entries count as applied at once. */
  void leading(boolean leads) {
    leading = leads;
  }

  /**
   * Whether an entry can be appended now; if not, there will be room when the disk has caught up.
   */
  boolean hasRoomFor(RawEntry entry) {
    int bytes = entry.bytes().length + FRAME_BYTES;
    // a new term commits nothing before its first entry, and only committed entries free space
    return data.oplog().hasRoomFor(bytes)
        || (entry.opTime().term() > last().term() && data.oplog().hasRoomForNewTerm(bytes));
  }

  /** Whether an entry is too large for the oplog. */
  boolean isTooLarge(RawEntry entry) {
    return entry.bytes().length > data.oplog().space().maxEntryBytes();
  }

  /** Appends an entry of another member. */
  void append(RawEntry entry) {
    if (entriesOfBatch == 0) {
      batchBegunNanos = clock.nanos();
    }
    entriesOfBatch++;
    data.levels().beforeAppend(entry.bytes());
    data.journal().append(entry.opTime(), entry.bytes());
  }

  /** Ends a batch of appended entries. */
  void appended() {
    data.journal().writeCompleted();
    metrics.entriesWritten.add(entriesOfBatch);
    metrics.batchesWritten.increment();
    metrics.writeNanos.add(clock.nanos() - batchBegunNanos);
    entriesOfBatch = 0;
  }

  @Override
  public void appended(OpTime opTime, byte[] entry) {
    RawEntry added = new RawEntry(opTime, entry);
    recent.add(added);
    newest = added;
    metrics.newestTerm.appended(added);
    if (leading) {
      metrics.workWritten.add(1 + (entry.length >> WEIGHT_SHIFT));
    }
  }

  @Override
  public void complete() {
    RawEntry last = newest;
    if (last != null) {
      if (leading) {
        progress.appended(last.position());
      } else {
        progress.written(last.position());
      }
    }
  }

  private void durable(OpTime last) {
    progress.durable(recent.position(last));
  }

  /** A batch of another member's entries was applied. */
  void applied(OpTime last) {
    metrics.newestTerm.applied(last.term(), clock.millis());
    progress.applied(recent.position(last));
  }

  private void advanceStable() {
    OpTime stable = progress.stable();
    if (!stable.equals(OpTime.NULL) && !stable.equals(stableReported)) {
      synchronized (stableLock) {
        data.use(() -> data.advanceStable(stable));
        stableReported = stable;
      }
    }
  }
}
