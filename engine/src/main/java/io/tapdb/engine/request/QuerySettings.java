// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.request;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;

/**
 * What an administrator has set for all queries of one shape.
 *
 * @param document the settings, checked, and with {@code indexHints} as an array
 */
public record QuerySettings(Doc document) {
  public static final QuerySettings NONE = new QuerySettings(Doc.EMPTY);

  /** Whether such queries are refused. */
  public boolean rejects() {
    return document.has("reject");
  }

  /** The array of the indexes that they may use in a collection; null if they may use all. */
  public Doc allowedIndexes(Namespace collection) {
    if (this == NONE || !document.has("indexHints")) {
      return null;
    }
    for (Doc hint : document.get("indexHints").doc().documents()) {
      Doc named = hint.get("ns").doc();
      if (named.get("db").string().equals(collection.database())
          && named.get("coll").string().equals(collection.collection())) {
        return hint.get("allowedIndexes").doc();
      }
    }
    return null;
  }
}
