// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.link.LinkMark;
import io.tapdb.engine.write.ParsedLogEntry;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.oplog.EntriesDroppedException;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.changestream.OplogTail;
import io.tapdb.replica.changestream.StableEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The entries of one round: reads the stable oplog through a filter until the round is full. */
final class LogPart {
  /** What a target writes in one task. One entry or document may be larger. */
  static final int ROUND_BYTES = 1 << 20;

  /** How much is read for one round, however little of it is sent. */
  static final int MAX_READ_BYTES = 16 << 20;

  /** How large a transaction may grow when its updates are sent as whole documents. */
  private static final int MAX_GROWN_BYTES = 32 << 20;

  private static final Value OF_HOLDS = Value.of(FeedHolds.ROWS.toString());

  private final EntryFilter entryFilter;
  private final Operation operation;
  private final List<FeedEntry> entries = new ArrayList<>();
  private OpTime last;
  private int operations;
  private int bytes;
  private long readBytes;
  private int passed;

  LogPart(OpTime after, EntryFilter entryFilter, Operation operation) {
    this.last = after;
    this.entryFilter = entryFilter;
    this.operation = operation;
  }

  /**
   * Reads entries up to a stable one, or as far as the tail has come.
   *
   * @param quietAfter the timestamp after which the filter lets none of them through
   * @throws EntriesDroppedException if the oplog no longer has the next one
   */
  void read(OplogTail tail, OpTime upTo, long quietAfter, int maxOperations) throws IOException {
    try (OplogTail.Reader reader = tail.open(last.timestamp())) {
      while (Long.compareUnsigned(last.timestamp(), upTo.timestamp()) < 0
          && operations < maxOperations
          && bytes < ROUND_BYTES
          && !hasReadMuch()) {
        operation.checkForInterrupt();
        StableEntry next = reader.next();
        if (next == null) {
          return;
        }
        take(next);
        // not before one has passed, for that makes the reader record its position
        if (passed > 0 && Long.compareUnsigned(last.timestamp(), quietAfter) >= 0) {
          last = upTo;
        }
      }
    }
  }

  private void take(StableEntry entry) {
    Doc logged = entry.entry();
    Iterator<ParsedLogEntry> all =
        new ParsedLogEntry(entry.opTime(), logged.bytes()).eachOperation().iterator();
    List<Doc> sent = new ArrayList<>(1);
    int size = 0;
    for (int number = 0; all.hasNext(); number++) {
      operation.meter().step();
      Doc next = all.next().entry();
      Doc one = entryFilter.sent(entry.opTime(), next, number, number == 0 && !all.hasNext());
      if (one != null) {
        sent.add(one);
        // the operations are small copies, which add up to a large one
        if ((size + one.length()) / ROUND_BYTES > size / ROUND_BYTES) {
          LargeBuffers.admit(logged.length());
        }
        size += one.length();
        checkGrowth(size, logged);
      }
    }
    if (!sent.isEmpty()) {
      entries.add(new FeedEntry(entry.opTime(), logged.get("wall").int64(), sent));
      operations += sent.size();
      bytes += size;
    } else if (!recordsPosition(logged)) {
      passed++;
    }
    readBytes += logged.length();
    last = entry.opTime();
  }

  /** The reader goes on as after a gap in the oplog: by comparing. */
  private static void checkGrowth(int size, Doc logged) {
    if (size > Math.max(MAX_GROWN_BYTES, logged.length())) {
      throw new TapdbException(
          ErrorCode.CHANGE_STREAM_HISTORY_LOST,
          "a transaction has changed more than 32 MiB of documents, too many to be sent at once");
    }
  }

  /** Readers that wrote their position for such entries would keep each other busy for ever. */
  private static boolean recordsPosition(Doc logged) {
    return logged.get("ns").sameBytes(OF_HOLDS)
        || (logged.has(LinkMark.FIELD) && logged.get("op").string().equals("n"));
  }

  boolean hasReadMuch() {
    return readBytes >= MAX_READ_BYTES;
  }

  /** Whether a message with these entries has room for the largest range. */
  boolean leavesRoom() {
    return bytes < MAX_READ_BYTES;
  }

  List<FeedEntry> entries() {
    return entries;
  }

  /** The last entry that was read. */
  OpTime last() {
    return last;
  }

  /** See {@link FeedMessage#passed}. */
  int passed() {
    return passed;
  }
}
