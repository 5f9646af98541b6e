// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.compare;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.oplog.OpTime;

/**
 * Asks a member for a range of a table. What is summed up, and how, must never change under the
 * name of this command: members of different versions would differ.
 *
 * @param set tells the set from another one of the same name
 * @param at the oplog entry as of which the range is read
 * @param bytes after so many the member ends the range early
 * @param lists whether it lists the records
 */
record RangeRequest(String set, OpTime at, Table table, KeyRange range, long bytes, boolean lists) {
  static final String COMMAND = "_replSetCompareRange";

  /** A step takes some milliseconds, and too few records for a second thread to read ahead. */
  static final long MAX_BYTES = 1 << 20;

  /** The same up to another key; null for no bound. */
  RangeRequest upTo(byte[] end) {
    return new RangeRequest(set, at, table, new KeyRange(range.low(), end), bytes, lists);
  }

  Doc command() {
    return table
        .write(new DocWriter().open(COMMAND))
        .put("set", set)
        .put("ts", at.timestamp())
        .put("t", at.term())
        .put("from", Message.binary(range.low()))
        .put("to", Message.binary(range.high()))
        .put("bytes", bytes)
        .put("lists", lists ? Value.TRUE : Value.MISSING)
        .close()
        .build();
  }

  static RangeRequest read(Doc command) {
    Message from = new Message(command).part(COMMAND);
    return new RangeRequest(
        from.text("set"),
        new OpTime(from.number("ts"), from.number("t")),
        Table.read(from),
        new KeyRange(from.bytes("from"), from.bytes("to")),
        Math.clamp(from.number("bytes"), 1, MAX_BYTES),
        from.has("lists"));
  }
}
