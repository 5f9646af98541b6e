// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.KeyReader;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexField;
import java.util.Arrays;

/** Two records with the same values in a unique index. */
public final class DuplicateKey {
  private DuplicateKey() {}

  /** Whether two keys, each of which ends with its record id, have the same values. */
  public static boolean hasSameValues(byte[] a, byte[] b) {
    return Arrays.equals(a, 0, a.length - Long.BYTES, b, 0, b.length - Long.BYTES);
  }

  /**
   * MongoDB's error for a key of the index with that table.
   *
   * @param document has the values that the key cannot restore
   */
  public static TapdbException error(
      CollectionEntry collection, int table, byte[] key, byte[] types, Doc document) {
    IndexEntry index =
        collection.indexes().stream().filter(each -> each.table() == table).findAny().orElseThrow();
    DocWriter values = new DocWriter();
    StringBuilder text = new StringBuilder("{ ");
    KeyReader reader = new KeyReader(key, types);
    boolean readable = KeyReader.canRestore(types);
    for (IndexField field : index.fields()) {
      Value value = readable ? reader.next(field.descending()) : field.path().valueIn(document);
      text.append(text.length() > 2 ? ", " : "").append(field.path()).append(": ").append(value);
      values.put(field.path().text(), value);
    }
    return new TapdbException(
        ErrorCode.DUPLICATE_KEY,
        "E11000 duplicate key error collection: "
            + collection.namespace()
            + " index: "
            + index.name()
            + (index.collation().isSimple() ? "" : " collation: " + index.collation())
            + " dup key: "
            + text.append(" }"),
        new DocWriter()
            .put("keyPattern", index.keyPattern())
            .put("keyValue", values.build())
            .put("collation", index.collation().stored())
            .build());
  }
}
