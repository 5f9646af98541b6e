// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;

/**
 * The moment at which a takeover parted the histories of a database in two clusters. Whatever
 * either has logged since is unknown to the other.
 *
 * @param own the timestamp of the last entry in this cluster's oplog that both have
 * @param other the same in the oplog of the other cluster
 * @param isSaved whether this cluster, which gives up the database, has saved its later writes
 */
public record Handover(long own, long other, boolean isSaved) {
  /** The same moment as the other cluster sees it. */
  public Handover mirrored() {
    return new Handover(/* own= */ other, /* other= */ own, false);
  }

  public Handover saved() {
    return new Handover(own, other, true);
  }

  Doc encode() {
    return new DocWriter()
        .putTimestamp("own", own)
        .putTimestamp("other", other)
        .put("saved", isSaved)
        .build();
  }

  /** Null unless it is what {@link #encode} wrote; it may come from another cluster. */
  static Handover decode(Value stored) {
    Doc fields = stored.isDocument() ? stored.doc() : Doc.EMPTY;
    Value own = fields.get("own");
    Value other = fields.get("other");
    return own.type() == BsonTypes.TIMESTAMP && other.type() == BsonTypes.TIMESTAMP
        ? new Handover(own.int64(), other.int64(), fields.get("saved").sameBytes(Value.TRUE))
        : null;
  }
}
