// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.sort.KeyedDoc;
import io.tapdb.document.sort.Sorter;

/**
 * Sorts rows by a value that was computed for each, and then returns them with that value, so that
 * it is not computed twice. The sort is stable and spills if it may.
 */
final class ValueSorter implements AutoCloseable {
  private final Collation collation;
  private final Sorter sorter;
  private Rows sorted;
  private Doc current;

  ValueSorter(Collation collation, Sorter sorter) {
    this.collation = collation;
    this.sorter = sorter;
  }

  void add(Value value, Doc row) {
    Doc pair =
        new DocWriter(value.length() + row.length() + 16).put("v", value).put("r", row).build();
    sorter.add(new KeyedDoc(collation.keyOf(value), Metadata.carry(row, pair)));
  }

  /** Moves to the next row; the first call ends the input. */
  void advance() {
    if (sorted == null) {
      sorted = sorter.sorted();
    }
    current = sorted.next();
  }

  boolean hasRow() {
    return current != null;
  }

  /** Whether there is a row and it has this value. */
  boolean isAt(Value value) {
    return hasRow() && collation.equal(value(), value);
  }

  long rowBytes() {
    return current.length();
  }

  Value value() {
    return current.get("v");
  }

  Doc row() {
    return Metadata.carry(current, current.get("r").doc());
  }

  @Override
  public void close() {
    sorter.close();
    if (sorted != null) {
      sorted.close();
    }
  }
}
