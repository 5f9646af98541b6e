// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.oplog.OpTime;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/**
 * Shows a large log entry of a transaction as clients know it: as a chain of entries that are not
 * larger than a document, each with a timestamp of its own. The entry has reserved these
 * timestamps.
 */
public final class TransactionParts {
  private static final int MAX_BYTES = 16 << 20;

  /** Room for the name of an operation in its array, and for the other fields of a part. */
  private static final int ELEMENT_BYTES = 8;

  private static final int FRAME_BYTES = 1024;

  private TransactionParts() {}

  /** How many parts an entry with operations of these sizes has. */
  static int count(List<byte[]> operations) {
    int parts = 1;
    long bytes = 0;
    for (byte[] operation : operations) {
      if (bytes > 0 && bytes + operation.length > MAX_BYTES) {
        parts++;
        bytes = 0;
      }
      bytes += operation.length;
    }
    return parts;
  }

  /**
   * The parts of an entry in order; only the entry itself for nearly all. Each is copied when it is
   * taken from the list.
   */
  public static List<Doc> of(Doc entry) {
    if (entry.length() <= MAX_BYTES || !new ParsedLogEntry(OpTime.NULL, entry).isTransaction()) {
      return List.of(entry);
    }
    List<List<Doc>> groups = new ArrayList<>();
    long bytes = Long.MAX_VALUE / 2;
    for (Doc operation : TransactionEntry.operations(entry)) {
      // the size of the entry that the operation would have by itself, as when it was counted
      int size = operation.length() + LogEntryEncoder.OPERATION_AT;
      if (bytes + size > MAX_BYTES) {
        groups.add(new ArrayList<>());
        bytes = 0;
      }
      groups.getLast().add(operation);
      bytes += size;
    }
    return new AbstractList<>() {
      @Override
      public Doc get(int index) {
        int count = index == size() - 1 ? groups.stream().mapToInt(List::size).sum() : 0;
        return part(entry, groups.get(index), index, count, size());
      }

      @Override
      public int size() {
        return groups.size();
      }
    };
  }

  private static Doc part(Doc entry, List<Doc> operations, int index, int count, int parts) {
    long last = entry.get("ts").int64();
    long timestamp = last - parts + 1 + index;
    long term = entry.get("t").int64();
    DocWriter part =
        new DocWriter(
            operations.stream().mapToInt(each -> each.length() + ELEMENT_BYTES).sum()
                + FRAME_BYTES);
    FieldCursor field = entry.fields();
    while (field.next()) {
      switch (field.name()) {
        case "ts" -> part.putTimestamp("ts", timestamp);
        case "o" -> {
          part.open("o").putDocs(TransactionEntry.OPERATIONS, operations);
          part = count == 0 ? part.put("partialTxn", true) : part.put("count", (long) count);
          part.close();
        }
        case "prevOpTime" ->
            part.open("prevOpTime")
                .putTimestamp("ts", index == 0 ? 0 : timestamp - 1)
                .put("t", index == 0 ? -1 : term)
                .close();
        default -> part.copy(field);
      }
    }
    return part.build();
  }
}
