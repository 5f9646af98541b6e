// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.PathFilter;
import java.io.IOException;

/**
 * Evaluates the pre-filter of a vector search at one level: on whole records, or on the embedded
 * documents at a nested root.
 */
interface FilterScope {
  /**
   * Selects the matching Lucene documents from indexed fields; null if the index cannot tell.
   *
   * @param orUnknown whether to add those whose values the index has left out
   */
  Selection indexed(PathFilter test, boolean orUnknown) throws IOException;

  /** Selects the Lucene documents that match any kind of filter, by reading the collection. */
  Selection read(Filter filter) throws IOException;

  /**
   * Selects through an index of the collection; null unless that finds at most {@code most}
   * records.
   */
  default Selection readFew(Filter filter, int most) throws IOException {
    return null;
  }

  /** Whether the record or embedded document of one neighbor matches. */
  boolean matches(Filter filter, Neighbor neighbor) throws IOException;
}
