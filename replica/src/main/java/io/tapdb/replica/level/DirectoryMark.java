// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.level;

import java.io.IOException;
import java.util.Optional;

/**
 * The feature level that a data directory requires, stored in the directory so that an older
 * version refuses it instead of misreading it.
 */
public interface DirectoryMark {
  /** The name of its file. */
  String FILE = "FORMAT";

  /** Writes the mark again as it is. */
  default void rewrite() throws IOException {
    synchronized (this) {
      set(level(), data());
    }
  }

  /** For stores that no other version will ever open. */
  DirectoryMark NONE =
      new DirectoryMark() {
        @Override
        public int level() {
          return 0;
        }

        @Override
        public int data() {
          return 0;
        }

        @Override
        public void set(int level, int data) {
          // no other version opens the directory
        }
      };

  /**
   * The highest level that the running version supports. Tests set a lower one to make the node
   * behave like an earlier version.
   */
  default int supported() {
    return FeatureLevel.NEWEST;
  }

  /** The level required to read the directory. */
  int level();

  /** The level that log and data require; lower if only the configuration requires more. */
  int data();

  /** What is wrong with its file, if that no longer says what was set. */
  default Optional<String> damage() throws IOException {
    return Optional.empty();
  }

  /** Sets both levels; durable when this returns. */
  void set(int level, int data) throws IOException;
}
