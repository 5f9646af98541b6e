// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.Comparator;
import java.util.List;

/**
 * The options of an update statement that affect parsing.
 *
 * @param language parses filters and pipelines
 * @param order compares values; depends on the collation
 * @param arrayFilters the filters that {@code $[name]} refers to
 * @param multi whether the statement may update several documents
 */
public record UpdateOptions(
    QueryLanguage language, Comparator<Value> order, List<Doc> arrayFilters, boolean multi) {
  public UpdateOptions {
    arrayFilters = List.copyOf(arrayFilters);
    order = language.operation().meter().counting(order);
  }

  /** The options of a statement that updates one document, without array filters and collation. */
  public static UpdateOptions of(QueryLanguage language) {
    return new UpdateOptions(language, BsonOrder.COMPARATOR, List.of(), false);
  }
}
