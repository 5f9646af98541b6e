// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.IndexEntry;

/**
 * The indexes to which an administrator has restricted a query. They take the place of its hint.
 *
 * @param list an array of names, key patterns and {@code {$natural: …}}
 * @param ofFilter whether they are those of an index filter, which also holds if that means a scan.
 *     Query settings are ignored if they allow no plan.
 */
public record AllowedIndexes(Doc list, boolean ofFilter) {
  boolean contains(IndexEntry index) {
    return contains(Value.of(index.name())) || contains(Value.of(index.keyPattern()));
  }

  private boolean contains(Value wanted) {
    FieldCursor each = list.fields();
    while (each.next()) {
      if (BsonOrder.compare(each.value(), wanted) == 0) {
        return true;
      }
    }
    return false;
  }

  /** The direction in which the collection may be scanned; 0 for neither. */
  int scanDirection() {
    if (ofFilter || contains(natural(1))) {
      return 1;
    }
    return contains(natural(-1)) ? -1 : 0;
  }

  private static Value natural(int direction) {
    return Value.of(new DocWriter(32).put(Planner.NATURAL, direction).build());
  }
}
