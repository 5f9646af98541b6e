// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.document.search.SearchScope;
import io.tapdb.document.search.text.SearchPath;
import io.tapdb.search.cost.MeteredSearcher;
import io.tapdb.search.schema.UnknownValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.search.Query;

/** Whole records as the scope of filters. */
record Records(FilterPaths paths, MeteredSearcher searcher, SearchScope scope)
    implements FilterScope {
  @Override
  public Selection indexed(PathFilter test, boolean orUnknown) throws IOException {
    Query query = paths.find(test);
    if (query == null) {
      return null;
    }
    List<Selection> parts = new ArrayList<>(List.of(Selection.of(query, searcher)));
    if (orUnknown) {
      SearchPath path = SearchPath.of(test.path().text());
      for (Query unknown : UnknownValues.at(path, searcher.getIndexReader())) {
        parts.add(Selection.of(unknown, searcher));
      }
    }
    return Selection.anyOf(parts);
  }

  @Override
  public Selection read(Filter filter) throws IOException {
    long[] ids = scope.matching(filter, Integer.MAX_VALUE);
    return Selection.ofRecords(ids, searcher);
  }

  @Override
  public Selection readFew(Filter filter, int most) throws IOException {
    long[] ids = scope.isIndexed(filter) ? scope.matching(filter, most) : null;
    return ids == null ? null : Selection.ofRecords(ids, searcher);
  }

  @Override
  public boolean matches(Filter filter, Neighbor neighbor) {
    return filter.matches(scope.record(neighbor.recordId()));
  }
}
