// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;

/**
 * How many of the truly nearest vectors the searches of one field find.
 *
 * @param value their share, from 0 to 1
 * @param queries how many searches it was measured with
 */
public record Recall(String path, double value, int queries) {
  /** The limit of those searches. */
  public static final int LIMIT = 10;

  public static final int CANDIDATES = 100;

  /** Far enough below what a sound index has that the chance in a sample does not reach it. */
  private static final double LOW = 0.9;

  public boolean isLow() {
    return value < LOW;
  }

  /** As {@code $listSearchIndexes} shows it. */
  public Doc toDoc() {
    return new DocWriter().put("path", path).put("value", value).put("queries", queries).build();
  }
}
