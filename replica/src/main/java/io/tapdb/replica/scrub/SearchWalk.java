// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.scrub;

import io.tapdb.engine.searchindex.SearchIndexes;
import io.tapdb.replica.data.NodeData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Goes through the search indexes of a node, and compares their files with their checksums. A
 * damaged one is built again, so it is no damage of the node. Used by one thread at a time.
 */
final class SearchWalk {
  private final NodeData data;

  /** The index that was checked last; null after the last. */
  private String reached = "";

  SearchWalk(NodeData data) {
    this.data = data;
  }

  /** Checks the next index; empty if none is left, or the data are closed. */
  Optional<FileWalk.Progress> step() {
    List<SearchIndexes.Scrubbed> next = new ArrayList<>();
    if (reached != null) {
      var unused = data.use(() -> data.engine().search().scrubAfter(reached).ifPresent(next::add));
    }
    reached = next.isEmpty() ? null : next.getFirst().name();
    return next.stream()
        .findFirst()
        .map(index -> new FileWalk.Progress(index.bytes(), null, false));
  }
}
