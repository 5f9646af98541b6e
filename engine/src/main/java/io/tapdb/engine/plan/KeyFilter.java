// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.catalog.IndexEntry;

/** A filter that is tested on the keys of an index, so that documents which fail are not read. */
public final class KeyFilter {
  private final Filter filter;
  private final KeyDocuments documents;

  private KeyFilter(Filter filter, KeyDocuments documents) {
    this.filter = filter;
    this.documents = documents;
  }

  /** The test; null unless the keys have all fields that the filter reads. */
  public static KeyFilter of(IndexEntry index, Filter filter) {
    KeyDocuments documents =
        KeyDocuments.of(
            index,
            Filters.dependencies(filter),
            path -> Filters.tellsNullFromMissing(filter, path),
            Filters.tellsNumberTypes(filter));
    return documents == null ? null : new KeyFilter(filter, documents);
  }

  Doc describe() {
    return Filters.describe(filter);
  }

  boolean accepts(Row row, Reader reader, StageStats stats) {
    Doc document = documents.of(row, reader, stats);
    return document != null && filter.matches(document);
  }
}
