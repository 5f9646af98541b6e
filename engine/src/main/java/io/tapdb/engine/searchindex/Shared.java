// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import static io.tapdb.document.TimestampOrder.earlier;

import io.tapdb.engine.catalog.CatalogHistory;
import io.tapdb.engine.store.VersionStore;

/** What all search indexes of an engine share. */
record Shared(
    VersionStore store,
    CatalogHistory catalogs,
    SearchFiles files,
    SearchSettings settings,
    SearchEvents events,
    SearchCounts counts,
    LargeRecords large) {

  /** The newest timestamp that can be read, and never be rolled back. */
  long stable() {
    long published = store.published().timestamp();
    return earlier(store.maintenance().stable().timestamp(), published);
  }
}
