// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.session;

import io.tapdb.document.bson.Value;
import io.tapdb.invariant.io.LargeBuffers;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The earlier statements of a session's newest write: up to {@link #SPAN} of them with consecutive
 * numbers share a row. So an insert of a thousand documents costs sixteen rows, and a single
 * statement rewrites a short one.
 */
final class StatementRow {
  static final int SPAN = 64;

  /**
   * The size of a statement besides the id: its index, the operation type, the id's type and
   * length.
   */
  private static final int STATEMENT_BYTES = 1 + 1 + 1 + 4;

  private final long txnNumber;
  private final int span;
  private final List<ExecutedStatement> done = new ArrayList<>();

  /** An empty row for the statements of that write around the given one. */
  StatementRow(long txnNumber, int statement) {
    this.txnNumber = txnNumber;
    this.span = statement / SPAN;
  }

  /** The key of the row that contains that statement. */
  static byte[] key(SessionId session, int statement) {
    return spanKey(session, statement / SPAN);
  }

  private static byte[] spanKey(SessionId session, int span) {
    byte[] prefix = session.key();
    byte[] key = Arrays.copyOf(prefix, prefix.length + Integer.BYTES);
    ByteBuffer.wrap(key).putInt(prefix.length, span);
    return key;
  }

  byte[] key(SessionId session) {
    return spanKey(session, span);
  }

  /** Whether this row can contain that statement. */
  boolean isFor(int statement) {
    return statement / SPAN == span;
  }

  void add(ExecutedStatement statement) {
    done.add(statement);
  }

  /** The statement of that number, or null. */
  ExecutedStatement find(int statement) {
    for (ExecutedStatement each : done) {
      if (each.number() == statement) {
        return each;
      }
    }
    return null;
  }

  byte[] encode() {
    int length = Long.BYTES;
    for (ExecutedStatement each : done) {
      length += STATEMENT_BYTES + each.id().length();
    }
    ByteBuffer bytes = ByteBuffer.wrap(LargeBuffers.allocate(length)).putLong(txnNumber);
    for (ExecutedStatement each : done) {
      Value id = each.id();
      bytes.put((byte) (each.number() % SPAN)).put((byte) each.op()).put(id.type());
      bytes.putInt(id.length()).put(id.bytes(), id.offset(), id.length());
    }
    return bytes.array();
  }

  /** Adds the content of a stored row, if it belongs to the same write. */
  StatementRow load(byte[] stored) {
    ByteBuffer from = ByteBuffer.wrap(stored);
    if (from.getLong() == txnNumber) {
      while (from.hasRemaining()) {
        int number = span * SPAN + from.get();
        char op = (char) from.get();
        byte type = from.get();
        int length = from.getInt();
        done.add(
            new ExecutedStatement(number, op, Value.of(type, stored, from.position(), length)));
        from.position(from.position() + length);
      }
    }
    return this;
  }
}
