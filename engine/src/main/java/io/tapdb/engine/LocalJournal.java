// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.engine.write.Journal;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;

/**
 * The journal of data that are not in the log. It keeps no entries; instead each write is flushed
 * to the store on disk before its lane continues with the next.
 *
 * <p>If the disk is full, a write that was already applied stays in memory and is retried later;
 * its client gets an error that it is not on disk, and other writes are refused until it is.
 */
final class LocalJournal implements Journal {
  private final VersionStore store;
  private final InstantSource clock;
  private volatile boolean behind;

  LocalJournal(VersionStore store, InstantSource clock) {
    this.store = store;
    this.clock = clock;
  }

  @Override
  public Room roomFor(long bytes) {
    return !behind || writeThrough() ? Room.YES : Room.FULL;
  }

  @Override
  public void append(OpTime opTime, byte[] entry) {
    // the store itself is durable
  }

  @Override
  public OpTime durabilityTarget(OpTime last) {
    if (behind) {
      throw new TapdbException(
          ErrorCode.OUT_OF_DISK_SPACE,
          "the disk is full: the write was applied in memory but is not on disk yet;"
              + " free space, and do not repeat it");
    }
    return OpTime.NULL;
  }

  @Override
  public void writeCompleted() {
    store.seal();
    store.maintenance().advanceStable(store.published());
    var unused = writeThrough();
  }

  /** Whether there are writes that the disk had no room for; they stay in memory meanwhile. */
  boolean isBehind() {
    return behind;
  }

  /** Retries to flush what the disk had no room for; lane only. */
  void catchUp() {
    if (behind) {
      var unused = writeThrough();
    }
  }

  /** Whether everything written is on disk now. */
  private boolean writeThrough() {
    try {
      boolean more = true;
      while (more) {
        more = store.maintenance().maintain(clock.millis());
      }
      behind = false;
    } catch (DiskFullException full) {
      behind = true;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    return !behind;
  }
}
