// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search;

import io.tapdb.document.bson.Doc;

/** The parsed argument of {@code $search}, {@code $searchMeta} or {@code $vectorSearch}. */
public interface SearchQuery {
  /** The name of the search index. */
  String index();

  /** The value of {@code $$SEARCH_META} where the index or its collection does not exist. */
  default Doc metaWithoutIndex() {
    return Doc.EMPTY;
  }

  /** Whether it asks for counts or facets, which would also tell of documents that a view hides. */
  default boolean asksForMeta() {
    return false;
  }
}
