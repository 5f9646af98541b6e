// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.admin;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CatalogCounts;
import io.tapdb.replica.data.NodeData;

/**
 * The section {@code catalogStats} of {@code serverStatus}, about the replicated data. Thread-safe.
 */
public final class CatalogStatus {
  private final NodeData data;

  public CatalogStatus(NodeData data) {
    this.data = data;
  }

  public void write(DocWriter into) {
    Catalog catalog = data.engine().databases().catalog();
    CatalogCounts ofUsers = catalog.counts();
    into.putCount("collections", (long) ofUsers.all() - ofUsers.timeSeries())
        .putCount("capped", ofUsers.capped())
        .putCount("clustered", ofUsers.clustered())
        .putCount("timeseries", ofUsers.timeSeries())
        .putCount("views", catalog.viewsOfUsers())
        .put("internalCollections", catalog.all().size() - ofUsers.all())
        .putCount("internalViews", (long) catalog.views().size() - catalog.viewsOfUsers());
  }
}
