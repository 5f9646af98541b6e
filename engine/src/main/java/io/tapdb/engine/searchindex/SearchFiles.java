// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.SearchDefinition;
import io.tapdb.document.search.text.SampleText;
import io.tapdb.document.search.text.TextDefinition;
import java.io.IOException;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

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

        @Override
        public PinnedCommit pin(String name) {
          return null;
        }

        @Override
        public StagedFiles stage(String name) throws IOException {
          throw new IOException("this node cannot search");
        }

        @Override
        public void deleteStaged() {}
      };

  /**
   * One index; this touches no file yet.
   *
   * @throws TapdbException if the definition names something that does not exist
   */
  IndexFiles index(String name, SearchDefinition definition);

  /**
   * What an index would hold of a text, and what a query would make of it; this touches no file.
   */
  default Doc analyze(TextDefinition definition, SampleText sample, Operation operation) {
    throw new TapdbException(ErrorCode.SEARCH_NOT_ENABLED, "this node cannot search");
  }

  /** The indexes that have files. */
  Set<String> names() throws IOException;

  /** The memory for the dictionaries of all definitions so far, which is never given back. */
  default long dictionaryBytes() {
    return 0;
  }

  /**
   * The same in order; none if they cannot be listed, which each index meets and reports by itself.
   */
  default NavigableSet<String> listed() {
    try {
      return new TreeSet<>(names());
    } catch (IOException unreadable) {
      return new TreeSet<>();
    }
  }

  /** The note of an index's last commit; empty if it has none. */
  Doc note(String name) throws IOException;

  /** Deletes the files of an index that is closed, if it has any. */
  void delete(String name) throws IOException;

  /** The last commit of an index, which may be open; null if it has none. */
  PinnedCommit pin(String name) throws IOException;

  /** Whether files of that size would leave the node the room that its data need. */
  default boolean hasRoomFor(long bytes) {
    return true;
  }

  /** Begins a copy of an index, in place of any unfinished one. */
  StagedFiles stage(String name) throws IOException;

  /** Deletes the copies that an earlier process has left unfinished. */
  void deleteStaged() throws IOException;
}
