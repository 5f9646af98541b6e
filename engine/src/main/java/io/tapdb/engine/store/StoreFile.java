// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.io.IOException;

/** A file that a store needed when it was asked, and that it may have deleted since. */
public interface StoreFile {
  String name();

  /** Its size; 0 if it is missing. */
  long bytes();

  /**
   * Compares what is on the disk with its checksums, past all caches. The store may be closed.
   *
   * @throws DamagedFileException if it is damaged or missing, which matters only if the store still
   *     lists it afterwards
   * @throws IOException if it cannot be read for another reason
   */
  void verify() throws IOException;
}
