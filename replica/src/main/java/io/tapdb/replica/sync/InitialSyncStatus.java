// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;

/**
 * The immutable status of an initial sync; replaced at every step, read by any thread.
 *
 * @param startMillis when the first attempt began
 * @param endMillis when the data were complete, 0 until then
 * @param attempts the failed attempts, oldest first
 * @param maxAttempts the number of failed attempts after which the node stops
 * @param source the sync source
 * @param progress how much has been copied
 * @param from the last entry that the copied files include
 * @param until the entry up to which the oplog must be applied before the member can be read
 * @param silence for how long the source has not answered
 */
public record InitialSyncStatus(
    long startMillis,
    long endMillis,
    List<Attempt> attempts,
    int maxAttempts,
    String source,
    Progress progress,
    OpTime from,
    OpTime until,
    Silence silence) {

  /**
   * An attempt that has ended.
   *
   * @param status why it failed, or {@code OK}
   * @param retries chunks that were requested again
   * @param silentMillis for how long the source did not answer
   */
  public record Attempt(
      long millis, String status, String source, int rollbackId, long retries, long silentMillis) {}

  /**
   * How much of the files has been copied.
   *
   * @param bytesDone bytes that are complete, including those from earlier attempts
   * @param bytesKept unchanged bytes from earlier attempts
   * @param bytesReceived bytes received since the initial sync began, including duplicates and
   *     chunks that were not used
   * @param inFlight files in progress
   */
  public record Progress(
      int files,
      int filesDone,
      long bytes,
      long bytesDone,
      long bytesKept,
      long bytesReceived,
      long retries,
      List<FileProgress> inFlight) {
    static final Progress NONE = new Progress(0, 0, 0, 0, 0, 0, 0, List.of());

    /** The progress while existing files are still being compared. */
    static Progress checked(List<ChunkQueue.File> files, long kept) {
      long bytes = files.stream().mapToLong(ChunkQueue.File::bytes).sum();
      return new Progress(files.size(), 0, bytes, kept, kept, 0, 0, List.of());
    }

    /** The progress of both together, of which this one has no file in flight. */
    Progress plus(Progress more) {
      return new Progress(
          files + more.files,
          filesDone + more.filesDone,
          bytes + more.bytes,
          bytesDone + more.bytesDone,
          bytesKept + more.bytesKept,
          bytesReceived + more.bytesReceived,
          retries + more.retries,
          more.inFlight);
    }

    Progress received(long all) {
      return new Progress(files, filesDone, bytes, bytesDone, bytesKept, all, retries, inFlight);
    }
  }

  /** The progress of one file. */
  public record FileProgress(String name, long bytes, long bytesDone) {}

  /** For how long the source has not answered: now, and in total. */
  public record Silence(long presentMillis, long totalMillis) {
    static final Silence NONE = new Silence(0, 0);
  }

  static InitialSyncStatus begun(long nowMillis, int maxAttempts, String source) {
    return new InitialSyncStatus(
        nowMillis,
        0,
        List.of(),
        maxAttempts,
        source,
        Progress.NONE,
        OpTime.NULL,
        OpTime.NULL,
        Silence.NONE);
  }

  InitialSyncStatus from(String other) {
    return new InitialSyncStatus(
        startMillis,
        0,
        attempts,
        maxAttempts,
        other,
        progress,
        OpTime.NULL,
        OpTime.NULL,
        Silence.NONE);
  }

  InitialSyncStatus after(Attempt attempt) {
    List<Attempt> more = new ArrayList<>(attempts);
    more.add(attempt);
    return new InitialSyncStatus(
        startMillis,
        endMillis,
        List.copyOf(more),
        maxAttempts,
        source,
        progress,
        from,
        until,
        silence);
  }

  InitialSyncStatus at(OpTime begin) {
    return new InitialSyncStatus(
        startMillis, endMillis, attempts, maxAttempts, source, progress, begin, until, silence);
  }

  InitialSyncStatus copied(Progress now, Silence said) {
    return new InitialSyncStatus(
        startMillis, endMillis, attempts, maxAttempts, source, now, from, until, said);
  }

  InitialSyncStatus until(OpTime end) {
    return new InitialSyncStatus(
        startMillis, endMillis, attempts, maxAttempts, source, progress, from, end, silence);
  }

  InitialSyncStatus ended(long nowMillis) {
    return new InitialSyncStatus(
        startMillis, nowMillis, attempts, maxAttempts, source, progress, from, until, silence);
  }

  /** Whether it is still running. */
  public boolean isRunning() {
    return endMillis == 0;
  }

  private long failed() {
    return attempts.stream().filter(each -> !each.status().equals("OK")).count();
  }

  /** Whether the copy is installed and the oplog is being applied. */
  private boolean isInstalled() {
    return !until.equals(OpTime.NULL);
  }

  /** A short description of the current step. */
  public String summary() {
    return "Initial Sync: "
        + (isInstalled()
            ? "copied from " + source + ", now applying what was written meanwhile"
            : progress.bytesDone() + " of " + progress.bytes() + " bytes copied from " + source);
  }

  /**
   * Writes the fields of {@code initialSyncStatus}.
   *
   * @param applied entries applied since the copy was installed
   */
  public DocWriter fields(long nowMillis, long applied) {
    long elapsed = (isRunning() ? nowMillis : endMillis) - startMillis;
    DocWriter to =
        new DocWriter()
            .put("method", "fileCopyBased")
            .putCount("failedInitialSyncAttempts", failed())
            .put("maxFailedInitialSyncAttempts", maxAttempts)
            .putDate("initialSyncStart", startMillis);
    if (!isRunning()) {
      to.putDate("initialSyncEnd", endMillis);
    }
    to.put("totalInitialSyncElapsedMillis", elapsed);
    long fetched = progress.bytesDone() - progress.bytesKept();
    if (isRunning() && fetched > 0) {
      long left = progress.bytes() - progress.bytesDone();
      to.put("remainingInitialSyncEstimatedMillis", elapsed * left / fetched);
    }
    to.put("approxTotalDataSize", progress.bytes())
        .put("approxTotalBytesCopied", progress.bytesDone())
        .put("approxTotalBytesKept", progress.bytesKept())
        .put("approxTotalBytesReceived", progress.bytesReceived())
        .put("filesToCopy", progress.files())
        .put("filesCopied", progress.filesDone())
        .put("appliedOps", isInstalled() ? applied : 0);
    if (isRunning()) {
      writeNow(to, nowMillis);
    }
    to.openArray("initialSyncAttempts");
    for (Attempt each : attempts) {
      to.addOpen()
          .put("durationMillis", each.millis())
          .put("status", each.status())
          .put("syncSource", each.source())
          .put("rollBackId", each.rollbackId())
          .putCount("operationsRetried", each.retries())
          .put("totalTimeUnreachableMillis", each.silentMillis())
          .close();
    }
    to.close();
    if (!from.equals(OpTime.NULL)) {
      to.putTimestamp("initialSyncOplogStart", from.timestamp());
    }
    if (isInstalled()) {
      to.putTimestamp("initialSyncOplogEnd", until.timestamp());
    }
    return to;
  }

  /** The current phase. */
  private void writeNow(DocWriter to, long nowMillis) {
    to.openArray("filesUnderWay");
    for (FileProgress each : progress.inFlight()) {
      to.addOpen()
          .put("name", each.name())
          .put("bytes", each.bytes())
          .put("bytesCopied", each.bytesDone())
          .close();
    }
    to.close();
    if (silence.presentMillis() > 0) {
      to.putDate("syncSourceUnreachableSince", nowMillis - silence.presentMillis())
          .put("currentOutageDurationMillis", silence.presentMillis());
    }
    to.put("totalTimeUnreachableMillis", silence.totalMillis());
  }
}
