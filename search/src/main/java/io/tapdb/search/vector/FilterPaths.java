// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.filter.PathFilter;
import org.apache.lucene.search.Query;

/** The paths whose values an index holds, so that a filter need not read the documents. */
@FunctionalInterface
public interface FilterPaths {
  FilterPaths NONE = test -> null;

  /**
   * The documents in which a value passes a test; null if the index cannot tell.
   *
   * @param test is not negated, and has the operator {@code $eq}, {@code $in}, {@code $lt}, {@code
   *     $lte}, {@code $gt}, {@code $gte} or {@code $exists}
   */
  Query find(PathFilter test);
}
