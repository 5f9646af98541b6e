// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.request;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import java.util.List;

/**
 * One update requested by a client.
 *
 * @param target the query, with its sort and hint
 * @param update operators, a replacement document, or stages
 * @param arrayFilters the conditions for {@code $[name]}
 * @param multi whether to update all matching documents rather than the first
 * @param upsert whether to insert a document if none matches
 */
public record UpdateStatement(
    FindRequest target, Value update, List<Doc> arrayFilters, boolean multi, boolean upsert) {

  /**
   * The statement with the default collation of its collection; the same object if none applies.
   */
  public UpdateStatement inheriting(Catalog catalog) {
    FindRequest query = target.inheriting(catalog);
    return query == target ? this : new UpdateStatement(query, update, arrayFilters, multi, upsert);
  }
}
