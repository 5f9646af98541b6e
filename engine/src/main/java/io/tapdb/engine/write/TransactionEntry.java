// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.Signature;
import io.tapdb.engine.link.LinkMark;
import io.tapdb.engine.session.StatementMark;
import io.tapdb.oplog.OpTime;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The log entry of a committed transaction, which contains all of its operations: {@code {…, lsid,
 * txnNumber, op: "c", ns: "admin.$cmd", o: {applyOps: [{rid, op, ns, ui, o2, o}, …]}, prevOpTime}}.
 *
 * <p>One entry cannot be split: it is on disk, sent, applied, committed and rolled back as a whole.
 * Each operation is what its own entry would be from {@code rid} on.
 */
final class TransactionEntry {
  static final String OPERATIONS = "applyOps";

  /** The offset of the record id in an operation: behind its length, a type and the name. */
  private static final int RECORD_ID_AT = 9;

  private final byte[] bytes;
  private final int[] operations;
  private final Signature[] signatures;
  private final int timestamps;

  private TransactionEntry(byte[] bytes, int[] operations, Signature[] signatures, int timestamps) {
    this.signatures = signatures;
    this.timestamps = timestamps;
    this.bytes = bytes;
    this.operations = operations;
  }

  /**
   * Puts an entry together.
   *
   * @param entries the log entry that each operation would have by itself
   */
  static TransactionEntry of(StatementMark mark, List<byte[]> entries) {
    return of(entries, size -> LogEntryEncoder.transaction(mark, size));
  }

  /** The same for a task of a link, which has its mark in place of a session. */
  static TransactionEntry of(LinkMark mark, List<byte[]> entries) {
    return of(entries, size -> LogEntryEncoder.task(mark, size));
  }

  private static TransactionEntry of(List<byte[]> entries, IntFunction<DocWriter> head) {
    int size = 1024;
    for (byte[] each : entries) {
      size += each.length;
    }
    DocWriter writer = head.apply(size).open("o").openArray(OPERATIONS);
    for (byte[] each : entries) {
      writer.add(LogEntryEncoder.operation(each));
    }
    writer.close().close().open("prevOpTime").putTimestamp("ts", 0).put("t", -1L).close();
    byte[] bytes = writer.build().toByteArray();
    int[] places = new int[entries.size()];
    Signature[] signatures = new Signature[entries.size()];
    int count = 0;
    for (Doc operation : operations(new Doc(bytes))) {
      signatures[count] = new ParsedLogEntry(OpTime.NULL, operation).signature();
      places[count++] = operation.offset();
    }
    return new TransactionEntry(bytes, places, signatures, TransactionParts.count(entries));
  }

  /** The operations of an entry, in order. */
  static List<Doc> operations(Doc entry) {
    return LogEntryEncoder.object(entry).get(OPERATIONS).doc().documents();
  }

  byte[] bytes() {
    return bytes;
  }

  /** How many timestamps it takes: one for each of its {@link TransactionParts}. */
  int timestamps() {
    return timestamps;
  }

  /** Each statement of a transaction has signed its own operations; null if it has not. */
  Signature signature(int operation) {
    return signatures[operation];
  }

  /** Fills in the record that an operation changes. */
  void recordId(int operation, long recordId) {
    ByteBuffer.wrap(bytes)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(operations[operation] + RECORD_ID_AT, recordId);
  }

  /** Fills in the fields that are known at commit. */
  void stamp(OpTime opTime, long wallMillis) {
    LogEntryEncoder.stamp(bytes, opTime, wallMillis, 0);
  }
}
