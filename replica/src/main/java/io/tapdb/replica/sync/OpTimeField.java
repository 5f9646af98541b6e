// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.oplog.OpTime;

/** An optime as a field of a message: {@code {ts: Timestamp, t: term}}. */
public final class OpTimeField {
  private OpTimeField() {}

  public static DocWriter put(DocWriter to, String name, OpTime opTime) {
    return fields(to.open(name), opTime).close();
  }

  static DocWriter fields(DocWriter to, OpTime opTime) {
    return to.putTimestamp("ts", opTime.timestamp()).put("t", opTime.term());
  }

  /** The optime in that field, or null if there is none. */
  public static OpTime read(Value value) {
    if (!value.isDocument()) {
      return null;
    }
    Doc fields = value.doc();
    Value timestamp = fields.get("ts");
    Value term = fields.get("t");
    return timestamp.type() == BsonTypes.TIMESTAMP && term.isNumber()
        ? new OpTime(timestamp.int64(), Numbers.toLong(term))
        : null;
  }
}
