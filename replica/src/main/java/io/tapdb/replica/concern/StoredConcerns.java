// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.concern;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.oplog.OpTime;
import java.util.Optional;

/**
 * The default read and write concern of a set, as stored.
 *
 * @param write empty if none was set
 * @param readLevel empty if none was set
 * @param updated the oplog position before that change, {@link OpTime#NULL} if nothing was ever set
 * @param updatedMillis when they were changed
 */
public record StoredConcerns(
    Optional<WriteConcern> write, Optional<String> readLevel, OpTime updated, long updatedMillis) {
  /** Nothing was ever set. */
  public static final StoredConcerns NONE =
      new StoredConcerns(Optional.empty(), Optional.empty(), OpTime.NULL, 0);

  /** The {@code _id} of the document that stores them. */
  public static final String ID = "ReadWriteConcernDefaults";

  private static final String WRITE = "defaultWriteConcern";
  private static final String READ = "defaultReadConcern";

  /** Reads the stored document. Clients can write it too, so what is not valid counts as absent. */
  public static StoredConcerns parse(Doc stored) {
    Value write = stored.get(WRITE);
    Value read = stored.get(READ);
    Value level = read.isDocument() ? read.doc().get("level") : Value.MISSING;
    Value updated = stored.get("updateOpTime");
    Value wall = stored.get("updateWallClockTime");
    return new StoredConcerns(
        write.isDocument() ? writeConcern(write) : Optional.empty(),
        level.isString() ? Optional.of(level.string()) : Optional.empty(),
        updated.type() == BsonTypes.TIMESTAMP ? new OpTime(updated.int64(), 0) : OpTime.NULL,
        wall.type() == BsonTypes.DATE ? wall.int64() : 0);
  }

  private static Optional<WriteConcern> writeConcern(Value stored) {
    try {
      return Optional.of(
          WriteConcern.parse(stored, WriteConcern.MAJORITY)
              .withProvenance(WriteConcern.Provenance.CUSTOM));
    } catch (TapdbException invalid) {
      return Optional.empty();
    }
  }

  /** The document to store. */
  public Doc toDoc() {
    return fields(new DocWriter(256).put("_id", ID)).build();
  }

  /** Writes the defaults that are set, by their public names. */
  public DocWriter fields(DocWriter into) {
    readLevel.ifPresent(level -> into.open(READ).put("level", level).close());
    write.ifPresent(concern -> into.put(WRITE, concern.toDoc()));
    if (updatedMillis != 0) {
      into.putTimestamp("updateOpTime", updated.timestamp())
          .putDate("updateWallClockTime", updatedMillis);
    }
    return into;
  }
}
