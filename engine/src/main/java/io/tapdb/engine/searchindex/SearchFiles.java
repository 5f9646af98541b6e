// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.SearchDefinition;
import java.io.IOException;
import java.util.Set;

/** The port to the files of all search indexes of a node. Thread-safe. */
public interface SearchFiles {
  /** For a program that only replays or restores data. */
  SearchFiles NONE =
      new SearchFiles() {
        @Override
        public IndexFiles index(String name, SearchDefinition definition) {
          throw new TapdbException(ErrorCode.SEARCH_NOT_ENABLED, "this node cannot search");
        }

        @Override
        public Set<String> names() {
          return Set.of();
        }

        @Override
        public Doc note(String name) {
          return Doc.EMPTY;
        }

        @Override
        public void delete(String name) {}
      };

  /**
   * One index; this touches no file yet.
   *
   * @throws TapdbException if the definition names something that does not exist
   */
  IndexFiles index(String name, SearchDefinition definition);

  /** The indexes that have files. */
  Set<String> names() throws IOException;

  /** The memory for the dictionaries of all definitions so far, which is never given back. */
  default long dictionaryBytes() {
    return 0;
  }

  /** The note of an index's last commit; empty if it has none. */
  Doc note(String name) throws IOException;

  /** Deletes the files of an index that is closed, if it has any. */
  void delete(String name) throws IOException;
}
