// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.filter.Filter;
import java.util.List;
import java.util.function.Function;

/** What a search may ask about its request, and about the collection as of its snapshot. */
public interface SearchScope {
  /** The request, whose meter checks for interruption and which is charged for memory. */
  Operation operation();

  /** How many hits the later stages read at most, skipped ones included; 0 if that is unknown. */
  long wanted();

  /** Whether the request is an {@code explain}. */
  default boolean isExplained() {
    return false;
  }

  /** Where a search tells {@code explain} how it begins; null if nobody asks. */
  default SearchTrace trace() {
    return null;
  }

  /** The document of a record; null if it does not exist. */
  Doc record(long recordId);

  /**
   * The records that match a filter, found as a {@code find} would, in ascending order.
   *
   * @param most how many are of use
   * @return null if there are more than that
   */
  long[] matching(Filter filter, int most);

  /** Whether {@link #matching} would use an index, and not read the whole collection. */
  default boolean isIndexed(Filter filter) {
    return false;
  }

  /**
   * What a function makes of the documents of another collection of the database, such as a map of
   * synonyms. The result is kept until that collection changes. A missing collection is empty.
   *
   * @param key tells the functions apart, by {@code equals}
   */
  <T> T derived(String collection, Object key, Function<List<Doc>, T> derive);
}
