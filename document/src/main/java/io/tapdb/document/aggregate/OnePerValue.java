// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.FieldPath;

/**
 * Says that of the documents with the same value at a path, one is enough.
 *
 * @param pick which of them that must be
 */
public record OnePerValue(FieldPath path, Pick pick) {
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
