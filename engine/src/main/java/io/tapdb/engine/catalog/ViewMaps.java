// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.Namespace;
import java.util.Collection;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The views of a catalog, in persistent maps like {@link CollectionMaps}.
 *
 * @param byRead a view is here once for each collection or view that it reads
 * @param ofUsers how many are not the node's own
 */
record ViewMaps(
    PSortedMap<String, ViewEntry> byName, PSortedMap<String, ViewEntry> byRead, int ofUsers) {
  static final ViewMaps EMPTY = new ViewMaps(TreePMap.empty(), TreePMap.empty(), 0);

  Collection<ViewEntry> reading(Namespace read) {
    return byRead.subMap(read + "\0", read + "\1").values();
  }

  /** Adds a view whose name is not in use. */
  ViewMaps plus(ViewEntry view) {
    PSortedMap<String, ViewEntry> reads = byRead;
    for (String name : ViewReads.of(view).names()) {
      reads = reads.plus(key(name, view), view);
    }
    return new ViewMaps(
        byName.plus(view.namespace().toString(), view), reads, ofUsers + count(view));
  }

  ViewMaps minus(ViewEntry view) {
    PSortedMap<String, ViewEntry> reads = byRead;
    for (String name : ViewReads.of(view).names()) {
      reads = reads.minus(key(name, view));
    }
    return new ViewMaps(byName.minus(view.namespace().toString()), reads, ofUsers - count(view));
  }

  private static int count(ViewEntry view) {
    return CatalogCounts.isOfUsers(view.namespace()) ? 1 : 0;
  }

  private static String key(String read, ViewEntry view) {
    return view.namespace().database() + "." + read + "\0" + view.namespace().collection();
  }
}
