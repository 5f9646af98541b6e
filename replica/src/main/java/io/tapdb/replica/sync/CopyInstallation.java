// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.config.HostPort;
import io.tapdb.engine.store.StableStoreImport;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.NoRoomForLogException;
import io.tapdb.replica.data.Replacement;
import io.tapdb.replica.fitness.Repair;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * Puts the copy of an initial sync in place, so that no acknowledged entry is forgotten: either the
 * oplog is kept, or the copy is newer, or the member votes for nobody who is behind what it gave
 * up.
 *
 * @param healing null unless the copy replaces damaged data
 */
record CopyInstallation(SyncRepairContext context, InitialSyncMarker marker, Repair healing) {
  private boolean givesUpLog() {
    return healing != null && healing.replacesLog();
  }

  /**
   * Whether the copy is older than the local oplog and its last entry is not in it. The oplog would
   * have to restart at that entry, and this member could vote for a candidate that lacks entries it
   * has acknowledged.
   */
  boolean forgets(CheckpointRequests.Opened opened) {
    OpTime at = opened.at();
    Oplog log = context.data().oplog();
    try {
      if (opened.entry().length == 0) {
        // the source has lost its oplog, so no other can begin with that entry
        return givesUpLog() || !log.has(at);
      }
      return !givesUpLog() && !at.isAfter(log.last()) && !log.has(at);
    } catch (IOException unreadable) {
      if (context.data().damage().met(unreadable, Damage.Notice.READ)) {
        return true;
      }
      throw new UncheckedIOException(unreadable);
    }
  }

  /**
   * Replaces the data.
   *
   * @param end the end of the source's oplog
   * @param done receives the entry that must be applied before the data may be read
   */
  void run(
      HostPort source,
      CheckpointRequests.Opened opened,
      StableStoreImport copy,
      SearchCopy.Result search,
      OpTime end,
      Consumer<OpTime> done) {
    OpTime owed = owed(end);
    marker.beforeInstall(source, opened.at(), opened.id(), owed);
    context
        .data()
        .install(
            context.interrupt(),
            new Replacement(true, givesUpLog(), owed),
            log -> {
              if (forgets(opened)) {
                // old entries were dropped until the data were closed
                throw new IOException(
                    "the oplog no longer reaches back to the copy; start this member again, and it"
                        + " makes a newer one");
              }
              beginAt(log, opened.at(), opened.entry());
              copy.finish(opened.format(), opened.at());
              context.data().search().install(search.indexes(), opened.at(), search.at());
              context.data().lineage().copied(source.toString(), healing == null);
            },
            () -> done.accept(Collections.max(List.of(end, owed))));
  }

  /**
   * Replaces the oplog alone, by one that has only the last entry of the own stable store.
   *
   * @param done receives the entry that must be applied before the data may be read
   */
  void restartLog(OpTime at, byte[] entry, Consumer<OpTime> done) {
    OpTime owed = owed(at);
    marker.beforeInstall(healing.source().host(), at, 0, owed);
    context
        .data()
        .install(
            context.interrupt(),
            new Replacement(false, true, owed),
            log -> beginAt(log, at, entry),
            () -> done.accept(owed));
  }

  /** Why a copy of that size cannot be made; empty if it can. A new member has nothing to lose. */
  String lackOfRoom(long bytes) {
    long room = context.ports().stores().roomForCopy();
    return healing == null || bytes <= room
        ? ""
        : "a copy takes " + bytes + " bytes, and the disk has room for " + room;
  }

  /** Whether the oplog has to begin again at that entry, and the disk has no room for that. */
  boolean lacksRoomForLog(OpTime at) {
    return (givesUpLog() || at.isAfter(context.data().oplog().last()))
        && context.data().logShortfallBytes() > 0;
  }

  /** The entry to reach before the oplog shows all that was acknowledged, or none. */
  private OpTime owed(OpTime end) {
    Oplog own = context.data().oplog();
    OpTime before = marker.entryToReach();
    if (givesUpLog()) {
      OpTime durabilityFloor = context.data().damageState().durabilityFloor();
      return Collections.max(
          List.of(end, before, durabilityFloor, own.last(), healing.durabilityFloor()));
    }
    // without a local oplog it is unknown what this member had before
    return own.isEmpty() || before.isAfter(own.last())
        ? Collections.max(List.of(end, before))
        : OpTime.NULL;
  }

  /**
   * An oplog that contains the entry is kept: the entries after it, which this member has
   * acknowledged, must not be forgotten.
   */
  private static void beginAt(Oplog log, OpTime at, byte[] entry) throws IOException {
    try {
      if (!log.has(at)) {
        log.reset();
        log.space().prepareSpare();
        log.append(at, entry);
      }
      log.commit();
    } catch (DiskFullException full) {
      throw new NoRoomForLogException(full);
    }
  }
}
