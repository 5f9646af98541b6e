// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.index;

import java.io.IOException;
import java.util.Set;
import org.apache.lucene.index.MergeScheduler;
import org.apache.lucene.store.Directory;

/** Where the files of search indexes are, and who merges them. Thread-safe. */
public interface Directories {
  /** The directory of an index, which is created if it is missing. */
  Directory open(String name) throws IOException;

  boolean has(String name);

  Set<String> names() throws IOException;

  void delete(String name) throws IOException;

  /** Gives a directory a name that is free, atomically and durably. */
  void rename(String from, String to) throws IOException;

  /** The free space of their disk. */
  default long usableBytes() {
    return Long.MAX_VALUE;
  }

  /** A scheduler for one writer. */
  MergeScheduler scheduler();
}
