// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

/** The decisions that make a backup sound; the simulator replaces them to see that it notices. */
public interface BackupRules {
  BackupRules SOUND = new BackupRules() {};

  /** As sound, and smaller; a restored node builds its search indexes. */
  BackupRules WITHOUT_SEARCH_FILES =
      new BackupRules() {
        @Override
        public boolean takesSearchFiles() {
          return false;
        }
      };

  /** Whether the files of search indexes are fetched. */
  default boolean takesSearchFiles() {
    return true;
  }

  /** Whether a new attempt also has a new end, since its files may be newer than the old one. */
  default boolean takesEndAgain() {
    return true;
  }

  /** Whether the oplog of a backup begins at the entry of its files. */
  default boolean beginsWithBase() {
    return true;
  }

  /** Whether the description is written only when all files are durable. */
  default boolean describesLast() {
    return true;
  }

  /** Whether files, fetched or shared, are compared with the checksums in them. */
  default boolean verifiesFiles() {
    return true;
  }
}
