// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.request;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;

/**
 * An aggregation requested by a client.
 *
 * @param namespace the collection to read
 * @param pipeline the array of stages
 * @param hint the index to use, by name or key pattern, or a missing value
 * @param let variables for expressions
 * @param options further options
 */
public record AggregateRequest(
    Namespace namespace, Value pipeline, Value hint, Doc let, FindRequest.Options options) {
  /** The collection name for a pipeline whose first stage generates its rows. */
  public static final String NO_COLLECTION = "$cmd.aggregate";

  /** The request with the default collation of its collection, unless it has its own. */
  public AggregateRequest inheriting(Catalog catalog) {
    return new AggregateRequest(
        namespace, pipeline, hint, let, options.inheriting(catalog.find(namespace)));
  }

  public AggregateRequest withAt(ReadAt other) {
    return new AggregateRequest(namespace, pipeline, hint, let, options.withAt(other));
  }

  public AggregateRequest withSettings(QuerySettings other) {
    return new AggregateRequest(namespace, pipeline, hint, let, options.withSettings(other));
  }
}
