// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.session;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.oplog.OpTime;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * What a store records about retryable writes: rows derived from the marked log entries when these
 * are applied, versioned like all other data.
 *
 * <p>A session has one row, for its newest write with the last statement. Only when another
 * statement of the same write follows, the previous one moves to another row ({@link
 * StatementRow}), so a write of a single statement costs one row. Rows of earlier writes stay until
 * they are overwritten or the session is removed; their write number shows that they are obsolete.
 */
public final class SessionTable {
  /** The read-only collection that shows these rows. */
  public static final Namespace SHOWN = new Namespace("config", "transactions");

  private SessionTable() {}

  /** Whether the session wrote anything after that timestamp; true if that is no longer known. */
  public static boolean changedSince(VersionStore store, SessionId session, long timestamp) {
    return store.prefixChangedSince(Tables.SESSIONS, session.key(), timestamp);
  }

  /**
   * Up to that many sessions that have not written since that second, nor after that entry, and are
   * not in use.
   */
  public static List<SessionId> idleSince(
      Snapshot snapshot, long second, OpTime upTo, int max, Predicate<SessionId> inUse) {
    List<SessionId> found = new ArrayList<>();
    try (EntryCursor rows = snapshot.scan(Tables.SESSIONS, KeyRange.ALL, false)) {
      while (found.size() < max && rows.next()) {
        OpTime at = SessionRow.decode(rows.value()).at();
        if (at.seconds() < second && !at.isAfter(upTo)) {
          SessionId session = SessionId.ofKey(rows.key());
          if (!inUse.test(session)) {
            found.add(session);
          }
        }
      }
    }
    return found;
  }

  static byte[] imageRow(StatementMark mark, Doc document) {
    return ByteBuffer.wrap(LargeBuffers.allocate(Long.BYTES + Integer.BYTES + document.length()))
        .putLong(mark.txnNumber())
        .putInt(mark.statement())
        .put(document.bytes(), document.offset(), document.length())
        .array();
  }

  /** The stored image of that statement, or null. */
  static Doc image(Snapshot snapshot, SessionId session, long txnNumber, int statement) {
    byte[] row = snapshot.get(Tables.IMAGES, session.key());
    if (row == null) {
      return null;
    }
    ByteBuffer from = ByteBuffer.wrap(row);
    return from.getLong() == txnNumber && from.getInt() == statement
        ? Doc.at(row, from.position())
        : null;
  }
}
