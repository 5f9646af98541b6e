// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.filter.And;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.catalog.IndexEntry;
import java.util.ArrayList;
import java.util.List;

/** A filter that is tested on the keys of an index, so that documents which fail are not read. */
public final class KeyFilter {
  private final Filter filter;
  private final KeyDocuments documents;

  /** The conjuncts that decide a key with null as well, if others do not; or null. */
  private final KeyFilter first;

  private KeyFilter(Filter filter, KeyDocuments documents, KeyFilter first) {
    this.filter = filter;
    this.documents = documents;
    this.first = first;
  }

  /** The test; null unless the keys have all fields that the filter reads. */
  public static KeyFilter of(IndexEntry index, Filter filter) {
    KeyDocuments documents = documents(index, filter);
    if (documents == null) {
      return null;
    }
    List<Filter> sure = new ArrayList<>();
    if (filter instanceof And && documents.tellsNull()) {
      for (Filter part : filter.children()) {
        KeyDocuments own = Filters.cannotFail(part) ? documents(index, part) : null;
        if (own != null && !own.tellsNull()) {
          sure.add(part);
        }
      }
    }
    Filter early = Filters.and(sure);
    KeyDocuments ofEarly = documents(index, early);
    return new KeyFilter(
        filter, documents, ofEarly == null ? null : new KeyFilter(early, ofEarly, null));
  }

  private static KeyDocuments documents(IndexEntry index, Filter filter) {
    return KeyDocuments.of(
        index,
        Filters.dependencies(filter),
        path -> Filters.tellsNullFromMissing(filter, path),
        Filters.tellsNumberTypes(filter));
  }

  int conditions() {
    return Filters.conditions(filter);
  }

  Doc describe() {
    return Filters.describe(filter);
  }

  boolean accepts(Row row, ScanContext context, StageStats stats) {
    if (first != null && !first.accepts(row, context, stats)) {
      return false;
    }
    Doc document = documents.of(row, context, stats);
    return document != null && filter.matches(document);
  }
}
