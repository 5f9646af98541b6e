// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.sort.SortPattern;

/**
 * Says that of the documents with the same value at a path, one is enough.
 *
 * @param pick which of them that must be
 * @param order in which that one is the first or the last, without the path itself; null for the
 *     order of the query. With an order of its own, the consumer finds it among any rows.
 */
public record OnePerValue(FieldPath path, Pick pick, SortPattern order) {
  public OnePerValue(FieldPath path, Pick pick) {
    this(path, pick, null);
  }

  /** The document that stands for those with the same value. */
  public enum Pick {
    /** The first in the order of the query; an array is one value, and a missing field is null. */
    FIRST,
    /** The same with the last. */
    LAST,
    /** Any; each element of an array is a value, and a missing field is none. */
    EACH_ELEMENT
  }
}
