// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import java.util.Collection;
import java.util.function.Function;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.Query;

/** Small combinations of Lucene's queries. */
final class Queries {
  static final Query NONE = new BooleanQuery.Builder().build();

  private Queries() {}

  /** Matches what the query of any element does, with the sum of their scores. */
  static <T> Query anyOf(Collection<T> elements, Function<T, Query> query) {
    if (elements.size() == 1) {
      return query.apply(elements.iterator().next());
    }
    BooleanQuery.Builder any = new BooleanQuery.Builder();
    for (T element : elements) {
      Query each = query.apply(element);
      if (!each.equals(NONE)) {
        any.add(each, BooleanClause.Occur.SHOULD);
      }
    }
    return any.build();
  }

  /** Matches what both do, with the score of the first. */
  static Query filtered(Query scored, Query filter) {
    return new BooleanQuery.Builder()
        .add(scored, BooleanClause.Occur.MUST)
        .add(filter, BooleanClause.Occur.FILTER)
        .build();
  }
}
