// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.config.HostPort;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.MemberFiles;
import io.tapdb.replica.data.SyncMarker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * The persistent state of an initial sync: that the data are incomplete, the sync source and its
 * checkpoint, and, once the copy is installed, the entry that this member must reach before it
 * votes normally. An I/O error here stops the node.
 */
final class InitialSyncMarker {
  private final MemberFiles files;

  InitialSyncMarker(MemberFiles files) {
    this.files = files;
  }

  private SyncMarker read() {
    try {
      return files.sync();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private void store(SyncMarker marker) {
    try {
      files.storeSync(marker);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The sync source of the copy, if one has begun. */
  Optional<HostPort> source() {
    return Optional.ofNullable(read()).flatMap(marker -> HostPort.parse(marker.source()));
  }

  /** The id of the copied checkpoint at that source, 0 for none. */
  long checkpointOf(HostPort source) {
    SyncMarker before = read();
    return before != null && before.source().equals(source.toString()) ? before.checkpoint() : 0;
  }

  /** Begins a copy; an entry that this member must reach before it votes is kept. */
  void copyBegins(HostPort source, long checkpoint) {
    store(new SyncMarker(source.toString(), OpTime.NULL, entryToReach(), checkpoint));
  }

  /** Called before the copy is installed. */
  void beforeInstall(HostPort source, OpTime copiedAt, long checkpoint, OpTime owed) {
    store(new SyncMarker(source.toString(), copiedAt, owed, checkpoint));
  }

  /**
   * The entry that this member must reach before its oplog shows everything it has acknowledged;
   * {@link OpTime#NULL} for none.
   */
  OpTime entryToReach() {
    SyncMarker before = read();
    return before == null ? OpTime.NULL : before.until();
  }

  /** The data are complete, and there is no entry left to reach. */
  void clear() {
    try {
      if (files.sync() != null) {
        files.clearSync();
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
