// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.scrub;

import io.tapdb.engine.searchindex.CommitCheck;
import io.tapdb.replica.data.NodeData;
import java.io.IOException;
import java.util.NavigableSet;
import java.util.Optional;

/**
 * Goes through the search indexes of a node in short steps, and compares their files with their
 * checksums. The indexer confirms a flaw and builds that index again, so it is no damage of the
 * node. Used by one thread at a time.
 */
final class SearchWalk {
  private final NodeData data;

  /** The indexes that are not checked yet; null before the first step. */
  private NavigableSet<String> left;

  /** Of the first of those; null until that is begun. */
  private CommitCheck check;

  SearchWalk(NodeData data) {
    this.data = data;
  }

  /** Checks the next part; empty if none is left. */
  Optional<FileWalk.Progress> step() {
    left = left == null ? data.search().files().listed() : left;
    if (left.isEmpty()) {
      return Optional.empty();
    }
    long bytes = 0;
    try {
      check = check == null ? new CommitCheck(data.search().files().pin(left.first())) : check;
      bytes = check.step();
      if (check.isDone()) {
        next();
      }
    } catch (IOException flaw) {
      var unused = data.use(() -> data.engine().search().suspect(left.first()));
      next();
    }
    return Optional.of(new FileWalk.Progress(bytes, null, false));
  }

  private void next() {
    rewind();
    left.removeFirst();
  }

  /** Releases the files of the present index, which the next step begins again. */
  void rewind() {
    if (check != null) {
      check.close();
      check = null;
    }
  }
}
