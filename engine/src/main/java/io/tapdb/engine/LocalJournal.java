// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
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
 * <p>Records of the profiler are the exception, since replies wait for them and a crash may lose
 * them. They stay in memory until there are many, or until the next flush.
 *
 * <p>If the disk is full, a write that was already applied stays in memory and is retried later;
 * its client gets an error that it is not on disk, and other writes are refused until it is.
 */
final class LocalJournal implements Journal {
  private static final long MAX_DEFERRED_BYTES = 256 << 10;

  private final VersionStore store;
  private final InstantSource clock;
  private volatile boolean behind;

  /** The size of the entries since the last flush; lane only, like the two flags. */
  private long deferredBytes;

  private boolean hasProfiled;
  private boolean hasWrittenOther;

  LocalJournal(VersionStore store, InstantSource clock) {
    this.store = store;
    this.clock = clock;
  }

  @Override
  public Room roomFor(long bytes) {
    return !behind || writeThrough() ? Room.YES : Room.FULL;
  }

  @Override
  public boolean writesThrough() {
    return true;
  }

  @Override
  public void append(OpTime opTime, byte[] entry) {
    Doc fields = new Doc(entry);
    String target = fields.get("ns").string();
    boolean isRecord = new Namespace("", target.substring(target.indexOf('.') + 1)).isProfile();
    // deletes wait only with the insert that they make room for
    hasProfiled |= isRecord && fields.get("op").string().equals("i");
    hasWrittenOther |= !isRecord;
    deferredBytes += entry.length;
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
    boolean mayWait = hasProfiled && !hasWrittenOther && deferredBytes < MAX_DEFERRED_BYTES;
    hasProfiled = false;
    hasWrittenOther = false;
    if (!mayWait) {
      flush();
    }
  }

  /** Flushes the records of the profiler that are only in memory; lane only. */
  void flushDeferred() {
    if (deferredBytes > 0) {
      flush();
    }
  }

  private void flush() {
    deferredBytes = 0;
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

  /**
   * Whether everything written is on disk now. Synchronized, because a thread that has just given
   * up the lane asks for room once more, while the next owner may be here too.
   */
  private synchronized boolean writeThrough() {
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
