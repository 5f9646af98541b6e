// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.output;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.update.Update;
import io.tapdb.document.update.Upsert;
import io.tapdb.engine.query.ParsedQuery;
import java.nio.ByteBuffer;
import java.util.List;
import org.bson.types.ObjectId;

/**
 * A row of {@code $merge}, ready to be merged.
 *
 * @param document the row
 * @param on the values that identify the document that matches
 * @param query finds that document; null if rows are only inserted
 * @param update changes that document; null if it stays as it is
 * @param freshId the {@code _id} of a new document if nothing else gives one
 * @param parsedBytes the memory of the update, with its variables and computed constants
 */
record MergeRow(
    Doc document,
    List<Upsert.Equality> on,
    ParsedQuery query,
    Update update,
    ObjectId freshId,
    long parsedBytes) {

  /** The identifying values as bytes, which are the same for equal values. */
  ByteBuffer key(Collation collation) {
    KeyWriter key = new KeyWriter();
    on.forEach(equality -> collation.write(key, equality.value(), false));
    return ByteBuffer.wrap(key.end().toByteArray());
  }

  /** Whether a document still has the identifying values. */
  boolean identifies(Doc changed) {
    KeyWriter key = new KeyWriter();
    for (Upsert.Equality equality : on) {
      Value value = FieldPath.of(equality.path()).valueIn(changed);
      if (value.isMissing() || value.isArray()) {
        return false;
      }
      key.add(value, false);
    }
    return key(Collation.SIMPLE).equals(ByteBuffer.wrap(key.end().toByteArray()));
  }
}
