// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.invariant.Invariant;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.port.NodeLog;
import java.io.IOException;
import java.io.UncheckedIOException;

/** One rollback: what it removes, and its steps. Not thread-safe. */
final class RollbackRun {
  private static final int LOG_SUMMARY = 7310301;
  private static final int LOG_NO_ROOM = 7310303;
  private static final Invariant KEEPS_STABLE =
      new Invariant("a rollback truncates no stable entry");

  private final SyncRepairContext context;
  private final OpTime common;
  private final long startMillis;
  private final long startNanos;
  private RolledBackEntries tail;
  private long documents;
  private int rollbackId;

  RollbackRun(SyncRepairContext context, OpTime common) {
    this.context = context;
    this.common = common;
    this.startMillis = context.ports().clock().millis();
    this.startNanos = context.ports().clock().nanos();
  }

  /** Examines what has to be rolled back; returns the reason if it is too much. */
  IllegalStateException look() {
    try {
      tail = RolledBackEntries.read(context.data().oplog(), common);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    long limit = context.parameters().rollbackTimeLimitSecs.get();
    return tail.seconds() > limit ? RollbackRefusals.tooLong(tail.seconds(), limit) : null;
  }

  /**
   * Increments the rollback id, saves documents, truncates the oplog, and reopens the data.
   *
   * @return false if there is no room for the documents; it can be run again then
   */
  boolean run(Runnable done) {
    try {
      if (rollbackId == 0) {
        rollbackId = context.files().nextRollbackId();
      }
      if (savesDocuments()) {
        documents =
            new RolledBackDocuments(context.ports().stores().rollbackFiles(), startMillis)
                .save(context.data(), common);
      }
    } catch (IOException failed) {
      if (failed instanceof DiskFullException
          || DiskFullException.isReportedBy(failed.getMessage())) {
        warnOfRoom(failed);
        return false;
      }
      throw new UncheckedIOException(failed);
    }
    context.data().reopen(context.interrupt(), this::truncate, done);
    return true;
  }

  /** Runs while the data are closed, so that no flush can follow the check. */
  private void truncate(Oplog log) throws IOException {
    checkKeeps(context.data().engine().flushed(), "flushed");
    if (Invariant.THOROUGH) {
      // an entry that is not flushed yet can be fetched again
      checkKeeps(context.progress().stable(), "stable");
    }
    log.truncateAfter(common);
  }

  private void checkKeeps(OpTime entry, String state) {
    if (entry.isAfter(common)) {
      throw KEEPS_STABLE.violated("a truncation after %s with %s %s", common, entry, state);
    }
  }

  private void warnOfRoom(IOException refused) {
    context
        .ports()
        .log()
        .warn(
            NodeLog.Component.ROLLBACK,
            LOG_NO_ROOM,
            "The rollback waits for room to save the documents that it removes",
            new DocWriter().put("error", refused.getMessage()));
  }

  /** Whether removed documents are written to files. */
  boolean savesDocuments() {
    return context.parameters().createRollbackDataFiles.get();
  }

  long entries() {
    return tail.entries();
  }

  long documents() {
    return documents;
  }

  void summarize() {
    DocWriter facts =
        new DocWriter()
            .put("commonPoint", common.toString())
            .put("lastDiscarded", tail.last().toString())
            .put("rbid", rollbackId);
    tail.describe(facts).put("documentsSaved", documents);
    if (savesDocuments()) {
      facts.put("rollbackDataFileDirectory", context.ports().stores().rollbackFiles().directory());
    }
    facts.put("durationMillis", (context.ports().clock().nanos() - startNanos) / 1_000_000);
    context.ports().log().info(NodeLog.Component.ROLLBACK, LOG_SUMMARY, "Rollback summary", facts);
  }
}
