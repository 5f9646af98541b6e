// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * What the hint of a query asks for.
 *
 * @param index the index to use, or null
 * @param natural 1 or -1 for a collection scan in that direction, otherwise 0
 */
record Hint(IndexEntry index, int natural) {
  static final Hint NONE = new Hint(null, 0);

  /**
   * Resolves a hint, which may be missing.
   *
   * @throws TapdbException unless it names exactly one index that queries may use, or a direction
   */
  static Hint of(Value hint, CollectionEntry collection) {
    if (hint.isMissing()) {
      return NONE;
    }
    if (!hint.isDocument() || !Planner.NATURAL.equals(hint.doc().firstName())) {
      return new Hint(named(hint, collection), 0);
    }
    Value direction = hint.doc().get(Planner.NATURAL);
    if (!direction.isNumber() || Math.abs(Numbers.toDouble(direction)) != 1) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "$natural must be 1 or -1, not " + direction);
    }
    return new Hint(null, (int) Numbers.toDouble(direction));
  }

  private static IndexEntry named(Value hint, CollectionEntry collection) {
    List<IndexEntry> hinted =
        hint.isDocument()
            ? collection.indexesOn(hint.doc())
            : collection.indexes().stream()
                .filter(index -> hint.isString() && index == collection.index(hint.string()))
                .toList();
    List<IndexEntry> usable = hinted.stream().filter(Hint::isUsable).toList();
    if (usable.isEmpty()) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "error processing query: planner returned error: hint provided does not correspond to an"
              + " existing index: "
              + hint);
    }
    if (usable.size() > 1) {
      throw new TapdbException(
          ErrorCode.INDEX_NOT_FOUND,
          "error processing query: planner returned error: Hint matched multiple indexes, must hint"
              + " by index name. Matched: "
              + usable.get(0).name()
              + " and "
              + usable.get(1).name());
    }
    return usable.getFirst();
  }

  private static boolean isUsable(IndexEntry index) {
    return !index.building() && !index.hidden();
  }

  /** The indexes whose keys the query may read. */
  List<IndexEntry> allowed(CollectionEntry collection) {
    if (this != NONE) {
      return index == null || index.isAlias() ? List.of() : List.of(index);
    }
    List<IndexEntry> allowed = new ArrayList<>(collection.indexes());
    allowed.removeIf(each -> !isUsable(each) || each.isAlias());
    return allowed;
  }
}
