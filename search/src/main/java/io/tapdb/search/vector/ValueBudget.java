// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.search.schema.Omissions;

/** Bounds the heap for one record, whose values take a hundred times their size as fields. */
final class ValueBudget {
  private static final int MAX_VALUES = 100_000;

  private final Omissions omissions;
  private int left = MAX_VALUES;

  ValueBudget(Omissions omissions) {
    this.omissions = omissions;
  }

  Omissions omissions() {
    return omissions;
  }

  boolean hasRoom(int values) {
    return values <= left;
  }

  /** Counts the nested documents or filter values at a path, or notes that they are left out. */
  boolean take(String path, int values) {
    if (!hasRoom(values)) {
      omissions.add(
          path,
          "the document has more than " + MAX_VALUES + " nested documents and values for filters");
      return false;
    }
    left -= values;
    return true;
  }
}
