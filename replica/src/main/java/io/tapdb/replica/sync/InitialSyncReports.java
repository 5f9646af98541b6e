// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;

/**
 * Reports an initial sync: its status for commands, and log lines. Written by one executor, read by
 * any thread.
 */
final class InitialSyncReports {
  private static final int LOG_BEGIN = 7310330;
  private static final int LOG_COPIED = 7310331;
  private static final int LOG_FAILED = 7310332;
  private static final int LOG_DONE = 7310333;
  private static final int LOG_GOES_ON = 7310335;
  private static final int LOG_SILENT = 7310336;
  private static final long REPORT_NANOS = 10_000_000_000L;

  private final SyncRepairContext context;
  private final NodeClock clock;
  private volatile InitialSyncStatus status;
  private long attemptStart;
  private long reportedNanos;
  private long bytesReceived;
  private boolean silent;

  InitialSyncReports(SyncRepairContext context) {
    this.context = context;
    this.clock = context.ports().clock();
  }

  /** The status, null before the first initial sync. */
  InitialSyncStatus status() {
    return status;
  }

  void begins(HostPort source) {
    attemptStart = clock.nanos();
    if (status != null && status.isRunning()) {
      status = status.from(source.toString());
      return;
    }
    long attempts = context.parameters().numInitialSyncAttempts.get();
    status = InitialSyncStatus.begun(clock.millis(), (int) attempts, source.toString());
    bytesReceived = 0;
  }

  /** Counts bytes received, whether or not they can be used. */
  void received(int bytes) {
    bytesReceived += bytes;
  }

  void notBegun(String why) {
    info(LOG_FAILED, "Initial sync could not start", reason(why));
  }

  void opened(CheckpointRequests.Opened opened) {
    status = status.at(opened.at());
    reportedNanos = clock.nanos();
    info(
        LOG_BEGIN,
        "Copying the data of another member",
        new DocWriter()
            .put("syncSource", status.source())
            .put("optime", opened.at().toString())
            .put("format", opened.format())
            .put("files", opened.files().size())
            .put("bytes", opened.bytes()));
  }

  void copied(InitialSyncStatus.Progress now, SourceOutage outage) {
    long nanos = clock.nanos();
    long present = outage.currentMillis(nanos);
    InitialSyncStatus.Silence silence =
        new InitialSyncStatus.Silence(present, outage.totalMillis(nanos));
    status = status.copied(now.received(bytesReceived), silence);
    if (present > 0 && !silent) {
      warn(LOG_SILENT, "The source of the copy does not answer; it is waited for", reason(""));
    }
    silent = present > 0;
    if (nanos - reportedNanos >= REPORT_NANOS) {
      reportedNanos = nanos;
      info(LOG_GOES_ON, "Copying the data goes on", progress());
    }
  }

  private DocWriter progress() {
    InitialSyncStatus.Progress now = status.progress();
    return new DocWriter()
        .put("syncSource", status.source())
        .put("bytes", now.bytes())
        .put("bytesCopied", now.bytesDone())
        .put("bytesKept", now.bytesKept())
        .put("files", now.files())
        .put("filesCopied", now.filesDone())
        .put("retries", now.retries());
  }

  void inPlace(OpTime from, OpTime until) {
    status = status.until(until).after(attempt("OK"));
    info(
        LOG_COPIED,
        "The data have been copied; what was written meanwhile follows",
        new DocWriter()
            .put("from", from.toString())
            .put("until", until.toString())
            .put("bytes", status.progress().bytes())
            .put("bytesKept", status.progress().bytesKept())
            .put("bytesReceived", status.progress().bytesReceived())
            .put("durationMillis", millis()));
  }

  /** Ends the initial sync before anything was copied, because there is nothing to copy. */
  void notNeeded() {
    status = status.ended(clock.millis());
  }

  void ended() {
    status = status.ended(clock.millis());
    info(
        LOG_DONE,
        "The first copy is complete",
        new DocWriter().put("durationMillis", status.endMillis() - status.startMillis()));
  }

  /** Records a failed attempt; returns whether another one is allowed. */
  boolean attemptFailed(String why) {
    status = status.after(attempt(why));
    warn(
        LOG_FAILED,
        "An attempt to copy the data has failed",
        reason(why)
            .put("attempts", status.attempts().size())
            .put("maxAttempts", status.maxAttempts()));
    return status.attempts().size() < status.maxAttempts();
  }

  private DocWriter reason(String why) {
    return new DocWriter().put("syncSource", status.source()).put("reason", why);
  }

  private InitialSyncStatus.Attempt attempt(String how) {
    return new InitialSyncStatus.Attempt(
        millis(),
        how,
        status.source(),
        0,
        status.progress().retries(),
        status.silence().totalMillis());
  }

  private long millis() {
    return (clock.nanos() - attemptStart) / 1_000_000;
  }

  private void info(int id, String message, DocWriter facts) {
    context.ports().log().info(NodeLog.Component.INITSYNC, id, message, facts);
  }

  private void warn(int id, String message, DocWriter facts) {
    context.ports().log().warn(NodeLog.Component.INITSYNC, id, message, facts);
  }
}
