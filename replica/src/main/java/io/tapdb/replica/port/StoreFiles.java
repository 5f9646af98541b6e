// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.engine.searchindex.SearchFiles;
import io.tapdb.engine.searchindex.SearchSettings;
import io.tapdb.engine.store.RecordCache;
import io.tapdb.engine.store.SpillStore;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.StableStoreImport;
import io.tapdb.replica.level.DirectoryMark;
import java.io.IOException;
import java.util.Set;

/**
 * Opens the stores of a node: at startup, and again after a rollback or an initial sync, when the
 * previous ones have been closed.
 */
public interface StoreFiles {
  /** The stable store, which holds committed data. */
  StableStore stableStore() throws IOException;

  /** What can still be read of a damaged stable store; it takes no flushes. */
  default StableStore damagedStore() throws IOException {
    return stableStore();
  }

  /**
   * Waits a moment for a disk that has refused a read while the data are opened.
   *
   * @return false if waiting cannot help
   */
  default boolean awaitDisk() throws IOException {
    return false;
  }

  /** Whether the process has enough free file descriptors to open the stores again. */
  default boolean canOpenFiles() {
    return true;
  }

  /** Data that are not replicated through the oplog. */
  StableStore localStore() throws IOException;

  /** The spill store, for versions that do not fit into memory; initially empty. */
  SpillStore spillStore() throws IOException;

  /** A cache of frequently read values of the stable store; initially empty. */
  RecordCache cache();

  /** The files of search indexes. */
  default SearchFiles searchFiles() {
    return SearchFiles.NONE;
  }

  /** The bounds of search indexes on a node with that heap. */
  default SearchSettings searchSettings(long heapBytes) {
    return SearchSettings.ofHeap(heapBytes);
  }

  /** The files for documents that a rollback removes. */
  RollbackFiles rollbackFiles();

  /** Begins or continues a copy that is to replace a stable store which cannot be opened. */
  default StableStoreImport beginImport() throws IOException {
    return stableStore().beginImport();
  }

  /** The size of the files of the stable store, which a copy of it takes too. */
  default long storeBytes() {
    return 0;
  }

  /** The disk space for a copy of a stable store: what is free, or taken by an unfinished copy. */
  default long roomForCopy() {
    return Long.MAX_VALUE;
  }

  /**
   * Keeps files that are about to be replaced, as far as there is room, instead of those kept
   * before.
   *
   * @param parts the directories that are replaced
   * @param first the files that matter most, as {@code part/name}
   */
  default void setAside(Set<String> parts, Set<String> first) throws IOException {}

  /** Empties the stable store, which is closed. */
  default void discardStore() throws IOException {}

  /** Empties the local store, which is closed. */
  default void discardLocalStore() throws IOException {}

  /** What the operator has asked about users when it started the node. */
  default UserRequests userRequests() {
    return UserRequests.NONE;
  }

  /** The mark that keeps versions from opening a directory that they cannot read. */
  default DirectoryMark mark() {
    return DirectoryMark.NONE;
  }
}
