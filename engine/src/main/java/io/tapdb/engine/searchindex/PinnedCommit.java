// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.store.Checkpoint;
import java.io.IOException;
import java.util.List;

/**
 * The files of one commit of an index. They stay readable when the index deletes them. Thread-safe.
 */
public interface PinnedCommit extends AutoCloseable {
  /** What {@link IndexFiles#commit} was given. */
  Doc note();

  /** In the order of their names. */
  List<Checkpoint.FileInfo> files();

  /** Reads exactly that part of a file. */
  void read(String file, long offset, byte[] into, int from, int length) throws IOException;

  @Override
  void close();
}
