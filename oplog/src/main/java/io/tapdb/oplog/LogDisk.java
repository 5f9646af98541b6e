// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;
import java.util.List;

/**
 * The file operations that a log needs, all in one directory.
 *
 * <p>Creating, deleting and replacing a file is durable when the call returns; what is written into
 * a file only after {@link LogFile#force}. Methods throw {@link DiskFullException} when there is no
 * space, and any other {@link IOException} when the disk fails.
 */
public interface LogDisk {
  /** The names of all files, in no order. */
  List<String> list() throws IOException;

  /** Creates a file of that size, filled with zeros, whose blocks are allocated and written. */
  LogFile create(String name, long size) throws IOException;

  /** Opens a file that exists. */
  LogFile open(String name) throws IOException;

  /** Opens a file to read what is on the disk, past any cache. */
  default LogFile openUncached(String name) throws IOException {
    return open(name);
  }

  /** Like {@link #read}, but past any cache. */
  default byte[] readUncached(String name) throws IOException {
    return read(name);
  }

  void delete(String name) throws IOException;

  /** Deletes and closes a large file while the log is being written, which it must not hold up. */
  default void retire(String name, LogFile file) throws IOException {
    delete(name);
    file.close();
  }

  /** The content of a small file, or null if there is none of that name. */
  byte[] read(String name) throws IOException;

  /** Atomically creates or replaces a small file. */
  void replace(String name, byte[] content) throws IOException;

  /**
   * Makes the directory's current list of files durable: a process that died while it created,
   * replaced or deleted a file may have left a state that is visible but not on disk.
   */
  void force() throws IOException;

  /** Bytes that can still be allocated. */
  long usableBytes() throws IOException;
}
