// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import java.io.IOException;

/**
 * The files of an index while they are copied; no engine sees them. Used by one thread at a time.
 */
public interface StagedFiles extends AutoCloseable {
  /**
   * Appends a piece to a file.
   *
   * @param isLast whether it ends the file, which is durable then
   */
  void append(String file, byte[] piece, int length, boolean isLast) throws IOException;

  /** Makes them the files of the index, which must have none. */
  void install() throws IOException;

  /** Deletes them, unless they are installed. */
  @Override
  void close();
}
