// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.SearchFilters;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.engine.request.FindRequest;

/** The options of a find that do not go with {@code $text}, {@code $near} or {@code $meta}. */
final class SearchRules {
  private SearchRules() {}

  static void checkFind(
      FindRequest.Options options, Filter filter, SortPattern sort, Dependencies needed) {
    SearchFilters search = SearchFilters.of(filter);
    search.checkAvailable(needed.metadata());
    if (!search.isEmpty() && (options.tailable() || options.keys().isBounded())) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          (search.text() == null ? "$near" : "$text")
              + (options.tailable() ? " and tailable cursor" : " and min or max")
              + " not allowed in same query");
    }
    if (sort == null && needed.metadata().contains(Metadata.SORT_KEY)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "cannot use sortKey $meta projection without a sort");
    }
  }
}
