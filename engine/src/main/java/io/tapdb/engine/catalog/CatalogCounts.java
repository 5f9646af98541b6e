// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.Namespace;

/**
 * How many collections of each kind users have in a catalog.
 *
 * @param all including the others here
 */
public record CatalogCounts(int all, int capped, int clustered, int timeSeries) {
  static final CatalogCounts NONE = new CatalogCounts(0, 0, 0, 0);

  /** The counts with a collection added, or with -1 removed. */
  CatalogCounts plus(CollectionEntry collection, int change) {
    return isOfUsers(collection.namespace())
        ? new CatalogCounts(
            all + change,
            capped + (collection.isCapped() ? change : 0),
            clustered + (collection.isClustered() ? change : 0),
            timeSeries + (collection.isTimeSeries() ? change : 0))
        : this;
  }

  static boolean isOfUsers(Namespace name) {
    return !name.isSystem() && !Catalog.isOfNode(name.database());
  }
}
