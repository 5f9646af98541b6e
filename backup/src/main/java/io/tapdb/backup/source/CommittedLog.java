// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.source;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.oplog.EntriesDroppedException;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogCursor;
import io.tapdb.oplog.OplogHold;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.NodeClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The part of a node's oplog that can never be rolled back. Used inside {@link NodeData#use}. */
final class CommittedLog {
  private final NodeData data;
  private final Membership member;
  private final NodeClock clock;

  CommittedLog(NodeData data, Membership member, NodeClock clock) {
    this.data = data;
    this.member = member;
    this.clock = clock;
  }

  /** Tells it from the oplogs of other sets and nodes, in which the same optimes may occur. */
  String history() throws IOException {
    if (!member.isInSet()) {
      return data.directoryId().get();
    }
    return member
        .view()
        .config()
        .flatMap(config -> config.settings().replicaSetId())
        .map(id -> id.toHexString())
        .orElse("");
  }

  /** Its last entry. */
  OpTime end() {
    OpTime stable = member.isInSet() ? member.progress().stable() : data.oplog().durable();
    OpTime flushed = data.engine().flushed();
    return flushed.isAfter(stable) ? flushed : stable;
  }

  /** Whether this node writes the oplog; a new primary first has to learn what is committed. */
  boolean isPrimary() {
    return !member.isInSet() || member.view().isWritable();
  }

  /** The moment of an entry; up to now, if this node knows that none has followed. */
  BackupManifest.End moment(OpTime entry, long writtenMillis) {
    long now = clock.millis();
    boolean newest = isPrimary() && data.oplog().last().equals(entry);
    // what is written during this millisecond is not known yet
    return new BackupManifest.End(
        entry, writtenMillis, Math.max(writtenMillis, newest ? now - 1 : 0));
  }

  /** When an entry was written. */
  long writtenMillis(OpTime entry) throws IOException {
    if (entry.equals(OpTime.NULL)) {
      return clock.millis();
    }
    byte[] written = data.oplog().entry(entry);
    if (written == null) {
      throw lost(entry);
    }
    return LogBatch.wallMillis(written);
  }

  /**
   * The entries after one, as many as fit into a batch.
   *
   * @param maxBytes the size of the batch, unless its first entry is larger
   * @param upTo the last one that is wanted, null for any
   * @throws TapdbException if this oplog does not have that entry, and never will
   */
  BackupRequests.Entries after(OpTime after, int maxBytes, OpTime upTo) throws IOException {
    OpTime committed = end();
    OpTime end = upTo == null || upTo.isAfter(committed) ? committed : upTo;
    List<byte[]> found = new ArrayList<>();
    int bytes = 0;
    OpTime last = after;
    long written = 0;
    Oplog log = data.oplog();
    try (OplogHold held = log.space().hold(after)) {
      // a member that lags has nothing to say yet
      if (!LogBatch.isLater(held.from(), committed)) {
        OplogCursor cursor = log.after(after);
        checkKept(log, after);
        while (end.isAfter(last) && cursor.next() && !cursor.opTime().isAfter(end)) {
          if (bytes > 0 && bytes + cursor.entryBytes() > maxBytes) {
            break;
          }
          found.add(cursor.entry());
          bytes += cursor.entryBytes();
          last = cursor.opTime();
          written = LogBatch.wallMillis(found.getLast());
        }
      }
    } catch (EntriesDroppedException dropped) {
      throw lost(after);
    }
    ByteBuffer entries = ByteBuffer.wrap(LargeBuffers.allocate(bytes));
    found.forEach(entries::put);
    entries.flip();
    // more entries of the same millisecond may follow
    long millis = moment(last, Math.max(0, written - 1)).millis();
    return new BackupRequests.Entries(
        new LogBatch(after, last, millis, data.levels().data(), entries),
        entries.hasRemaining() && end.isAfter(last),
        isPrimary());
  }

  private static void checkKept(Oplog log, OpTime entry) throws IOException {
    if (entry.equals(OpTime.NULL) ? !log.hasFullHistory() : !log.has(entry)) {
      throw lost(entry);
    }
  }

  private static TapdbException lost(OpTime entry) {
    return new TapdbException(
        ErrorCode.CHANGE_STREAM_HISTORY_LOST, "the oplog does not contain the entry " + entry);
  }
}
