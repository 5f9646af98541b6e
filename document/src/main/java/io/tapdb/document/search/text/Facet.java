// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.bson.Value;
import java.util.List;

/** One way to count the results of a search in buckets. */
public sealed interface Facet {
  /** The most buckets of a facet. */
  int MAX_BUCKETS = 1000;

  String path();

  /** Counts the most frequent strings. */
  record Strings(String path, int buckets) implements Facet {}

  /**
   * Counts numbers or dates from each boundary up to the next.
   *
   * @param others the name of a bucket for the remaining documents, or null
   */
  record Ranges(String path, List<Value> boundaries, String others) implements Facet {}
}
