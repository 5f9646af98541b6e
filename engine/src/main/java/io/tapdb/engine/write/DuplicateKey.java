// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueText;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.index.KeyMeter;
import java.util.Arrays;
import java.util.List;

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
   * @param document has that key
   */
  public static TapdbException error(
      CollectionEntry collection, int table, byte[] key, Doc document) {
    IndexEntry index =
        collection.indexes().stream().filter(each -> each.table() == table).findAny().orElseThrow();
    Doc values = new KeySearch(index.fields(), key).valuesIn(index, document);
    Value collation = Collation.shownIn(index.spec()).get(Collation.FIELD);
    return new TapdbException(
        ErrorCode.DUPLICATE_KEY,
        "E11000 duplicate key error collection: "
            + collection.namespace()
            + " index: "
            + index.name()
            + (collation.isDocument() ? " collation: " + ValueText.of(collation.doc()) : "")
            + " dup key: "
            + ValueText.of(values),
        new DocWriter()
            .put("keyPattern", index.keyPattern())
            .put("keyValue", values)
            .put(Collation.FIELD, collation)
            .build());
  }

  /**
   * Finds the values of a key by making the keys of its document again, without keeping them. The
   * key itself cannot give back decimals, or strings under a collation.
   */
  private static final class KeySearch implements KeyMeter {
    private final List<IndexField> fields;
    private final byte[] sought;
    private Doc found = Doc.EMPTY;

    KeySearch(List<IndexField> fields, byte[] sought) {
      this.fields = fields;
      this.sought = sought;
    }

    Doc valuesIn(IndexEntry index, Doc document) {
      var unused = index.keysOf(document, this);
      return found;
    }

    @Override
    public void add(int length) {}

    @Override
    public boolean keeps(byte[] key, Value[] values) {
      // a record id may follow in the one that is sought
      int length = Math.min(key.length, sought.length);
      if (found.isEmpty() && Arrays.equals(key, 0, key.length, sought, 0, length)) {
        DocWriter named = new DocWriter();
        for (int i = 0; i < values.length; i++) {
          named.put(fields.get(i).path().text(), values[i].isMissing() ? Value.NULL : values[i]);
        }
        found = named.build();
      }
      return false;
    }
  }
}
