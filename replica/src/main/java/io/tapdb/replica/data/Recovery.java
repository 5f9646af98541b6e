// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.Engine;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogCursor;
import io.tapdb.oplog.OplogDamagedException;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;
import java.io.IOException;

/** Replays the oplog when the data of a node are opened. */
public final class Recovery {
  private static final int LOG_CUT = 7310030;
  private static final int LOG_BEGIN = 7310031;
  private static final int LOG_PROGRESS = 7310032;
  private static final int LOG_DONE = 7310033;
  private static final int LOG_RESET = 7310034;
  private static final int LOG_REFETCH = 7310035;
  private static final int LOG_INCOMPLETE = 7310036;
  private static final int MAINTAIN_EVERY = 2000;
  private static final long REPORT_NANOS = 2_000_000_000L;

  private final Engine engine;
  private final Oplog oplog;
  private final NodeLog log;
  private final NodeClock clock;
  private final StartupFacts past;

  public Recovery(Engine engine, Oplog oplog, NodeLog log, NodeClock clock, StartupFacts past) {
    this.engine = engine;
    this.oplog = oplog;
    this.log = log;
    this.clock = clock;
    this.past = past;
  }

  /**
   * Replays what the store does not hold yet; for a volatile store that is the whole oplog.
   *
   * @param volatileStore whether the store loses everything at a restart
   * @return whether the data are complete; otherwise they must be copied from another member
   * @throws IOException if oplog and store are inconsistent
   */
  public boolean run(boolean volatileStore) throws IOException {
    if (oplog.recoveryMessage() != null) {
      log.warn(
          NodeLog.Component.RECOVERY,
          LOG_CUT,
          "The oplog was cut where writes were under way when the node stopped",
          new DocWriter().put("detail", oplog.recoveryMessage()));
    }
    if (volatileStore && engine.flushed().equals(OpTime.NULL)) {
      return refetch();
    }
    String misfit = misfit();
    if (misfit == null) {
      replay();
      return past.copying() == null || holds(past.copying());
    }
    if (past.copying() == null) {
      throw endsEarly()
          ? new OplogDamagedException(misfit)
          : new IOException(misfit, new DamagedFileException("", "the oplog does not continue it"));
    }
    log.warn(
        NodeLog.Component.RECOVERY,
        LOG_INCOMPLETE,
        "The data are incomplete, because an initial sync was interrupted; it continues",
        new DocWriter().put("syncSource", past.copying().source()).put("detail", misfit));
    return false;
  }

  /** Replays the beginning of a damaged oplog, if it continues the store. */
  void runReadable() throws IOException {
    if (misfit() == null) {
      replay();
    }
  }

  /** Whether the copy of an initial sync is installed, so that the oplog continues from it. */
  private boolean holds(SyncMarker copied) throws IOException {
    return oplog.has(copied.from());
  }

  /**
   * Rebuilds the data of a volatile store: from another member if there is one, otherwise from the
   * oplog. The oplog shows what this member has acknowledged, so it is kept until the data have
   * been copied.
   */
  private boolean refetch() throws IOException {
    if (past.hasOtherDataMembers()) {
      log.info(
          NodeLog.Component.RECOVERY,
          LOG_REFETCH,
          "The memory engine does not keep data over a restart: they will be copied from another"
              + " member");
      return false;
    }
    if (!oplog.hasFullHistory()) {
      reset();
    }
    refill();
    return true;
  }

  /**
   * Replays the whole oplog, and checks that the result fits into memory before the node serves
   * requests.
   */
  private void refill() throws IOException {
    try {
      replay();
      engine.maintenance().seal();
      flush();
    } catch (DiskFullException full) {
      throw new IOException(
          "the oplog contains more data than the memory engine may hold ("
              + full.getMessage()
              + "); start with a larger --cacheSizeMB or on an empty directory",
          full);
    }
  }

  /**
   * An oplog without its first entries cannot rebuild the data of the memory engine. Partial data
   * would be worse than none, because nobody could tell what is missing.
   */
  private void reset() throws IOException {
    log.warn(
        NodeLog.Component.RECOVERY,
        LOG_RESET,
        "The memory engine does not keep data over a restart and the oplog no longer begins with"
            + " the first write: the node starts empty",
        new DocWriter()
            .put("firstOpTime", oplog.first().toString())
            .put("lastOpTime", oplog.last().toString()));
    oplog.truncateAfter(OpTime.NULL);
    oplog.space().prepareSpare();
  }

  /** Why oplog and store are inconsistent, or null if they are not. */
  private String misfit() {
    OpTime flushed = engine.flushed();
    if (flushed.equals(OpTime.NULL)) {
      return oplog.hasFullHistory()
          ? null
          : "the data on disk are empty, but the oplog begins at "
              + oplog.first()
              + ", not with the first write: the data before that are missing. Restore this"
              + " member from another one or from a backup";
    }
    if (endsEarly()) {
      return "the oplog ends at "
          + oplog.last()
          + ", before the data on disk, which reach to "
          + flushed
          + ": a part of the oplog is missing. Restore this member from another one"
          + " or from a backup";
    }
    if (oplog.first().isAfter(flushed)) {
      return "the oplog begins at "
          + oplog.first()
          + ", after the data on disk, which reach to "
          + flushed
          + ": entries between them are missing. Restore this member from another one or from a"
          + " backup";
    }
    return null;
  }

  private boolean endsEarly() {
    return engine.flushed().isAfter(oplog.last());
  }

  private void replay() throws IOException {
    OplogCursor entries = oplog.after(engine.flushed());
    long start = clock.nanos();
    long reported = start;
    long count = 0;
    while (entries.next() && !past.isDelayed(entries.entry(), clock.millis())) {
      if (count == 0) {
        log.info(
            NodeLog.Component.RECOVERY,
            LOG_BEGIN,
            "Replaying the oplog",
            new DocWriter()
                .put("from", engine.flushed().toString())
                .put("to", oplog.last().toString()));
      }
      engine.replay(entries.opTime(), entries.entry());
      if (past.isDurableStable()) {
        // a member of a set may have to roll back entries that only it has
        engine.maintenance().advanceStable(entries.opTime());
      }
      engine.maintenance().makeRoom();
      if (++count % MAINTAIN_EVERY == 0) {
        flushIfThereIsRoom();
        if (clock.nanos() - reported > REPORT_NANOS) {
          reported = clock.nanos();
          report(LOG_PROGRESS, "Replaying the oplog goes on", count, start);
        }
      }
    }
    if (count > 0) {
      report(LOG_DONE, "Replayed the oplog", count, start);
    }
  }

  /**
   * If the disk is full, the replayed data must fit into memory, as they did before the node
   * stopped; if they do not, making room for an entry fails.
   */
  private void flushIfThereIsRoom() throws IOException {
    try {
      flush();
    } catch (IOException refused) {
      // maintenance reports these two once the node serves requests
      if (!(refused instanceof DiskFullException) && DamageCause.in(refused) == null) {
        throw refused;
      }
    }
  }

  private void flush() throws IOException {
    boolean more = true;
    while (more) {
      more = engine.maintenance().maintain(clock.millis());
    }
  }

  private void report(int id, String message, long entries, long start) {
    log.info(
        NodeLog.Component.RECOVERY,
        id,
        message,
        new DocWriter()
            .put("entries", entries)
            .put("upTo", engine.published().toString())
            .put("durationMillis", (clock.nanos() - start) / 1_000_000));
  }
}
