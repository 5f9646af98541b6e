// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

/** Is told when a log begins and ends to write and sync its pending entries; must be fast. */
public interface SyncListener {
  /** Ignores everything. */
  SyncListener NONE = new SyncListener() {};

  default void began() {}

  /**
   * Follows each {@link #began}.
   *
   * @param synced false if nothing was pending, or the disk has refused it
   */
  default void ended(boolean synced) {}
}
