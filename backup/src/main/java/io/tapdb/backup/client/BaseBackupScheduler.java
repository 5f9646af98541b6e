// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backup.source.LogBatch;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.List;

/**
 * Takes the backups that an archived oplog continues, one at a time: when the {@link OplogArchiver}
 * needs one, and when the oplog since the newest has too many bytes or files.
 *
 * <p>Measuring the oplog takes a listing of the directory. So each of the two limits has a
 * countdown, and only when that runs out is the directory listed to see whether the limit is really
 * reached. Confined to the loop.
 */
final class BaseBackupScheduler {
  private static final long BUSY_MILLIS = 5000;

  /**
   * The listener is warned when the archive has this multiple of {@code maxFiles} oplog files,
   * which by default is half of what the tools have memory to list.
   */
  private static final int FILE_WARNING_FACTOR = 10;

  /** The archiver for which the backups are taken. */
  interface Owner {
    /** The entry that a backup must reach for the archived oplog to continue it. */
    OpTime earliestEnd();

    /** Whether the source has ever answered; from then on it is waited for without a limit. */
    boolean hasReachedSource();

    /** The source has made a backup ready, whose files are copied next. */
    void opened(BackupManifest backup);

    /** A backup has ended, and the archiver goes on. */
    void ended();

    /** A backup has failed and will not be retried. */
    void failed(TapdbException why);
  }

  private final BackupPorts ports;
  private final SourceAddress address;
  private final OplogArchiver.Limits limits;
  private final OplogArchiver.Listener listener;
  private final Owner owner;
  private BackupRun run;
  private boolean wantsBackup;
  private boolean stopped;
  private boolean takesSearchFiles = true;

  /** Whether the backup in progress only shortens a restore. */
  private boolean dispensable;

  /** Whether the {@link SpanWatch} has asked for it, and will ask again if it fails. */
  private boolean watched;

  /** How much more can be stored before the oplog may have outgrown the newest backup. */
  private long bytesUntilRecount;

  /** How many more oplog files can be written before a backup may be due. */
  private long filesUntilRecount;

  BaseBackupScheduler(
      BackupPorts ports,
      SourceAddress address,
      OplogArchiver.Limits limits,
      OplogArchiver.Listener listener,
      Owner owner) {
    this.ports = ports;
    this.address = address;
    this.limits = limits;
    this.listener = listener;
    this.owner = owner;
  }

  /** Notes entries that were added to the oplog. Its size is checked only at the end of a file. */
  void appended(long bytes, boolean endedFile) throws IOException {
    bytesUntilRecount -= bytes;
    if (endedFile && run == null && bytesUntilRecount < 0 && recountShowsTooManyBytes()) {
      dispensable = true;
      take();
    }
  }

  /**
   * Recounts the bytes of the oplog since the newest backup. True if they exceed that backup, so
   * that their replay would dominate a restore.
   */
  private boolean recountShowsTooManyBytes() throws IOException {
    BackupManifest newest = ports.directory().newestReadable().orElse(null);
    if (newest == null) {
      return true;
    }
    long since =
        LogSegment.list(ports.directory().disk()).stream()
            .filter(each -> !LogBatch.isLater(newest.end().entry(), each.after()))
            .mapToLong(LogSegment::bytes)
            .sum();
    bytesUntilRecount = Math.max(newest.bytes(), limits.minLogBytes()) - since;
    return bytesUntilRecount < 0;
  }

  /** Notes one more file of the oplog, in object storage, where nothing can be appended. */
  void fileWritten() throws IOException {
    if (--filesUntilRecount <= 0 && run == null && recountShowsTooManyFiles()) {
      filesUntilRecount = limits.maxFiles();
      dispensable = true;
      take();
    }
  }

  /**
   * Recounts the files. They have a limit because the oplog of a quiet source never outgrows its
   * backup, so nothing else would drop its files.
   */
  private boolean recountShowsTooManyFiles() throws IOException {
    countFiles();
    return filesUntilRecount <= 0;
  }

  /**
   * Counts the files of the oplog since the newest backup, and warns if there are too many in all.
   */
  void countFiles() throws IOException {
    Position newest =
        ports
            .directory()
            .newestReadable()
            .map(of -> new Position(of.end().entry(), of.end().millis()))
            .orElse(Position.NONE);
    List<LogSegment> all = LogSegment.all(ports.directory().disk());
    if (all.size() / FILE_WARNING_FACTOR >= limits.maxFiles()) {
      listener.crowded(all.size());
    }
    filesUntilRecount =
        limits.maxFiles() - all.stream().filter(each -> each.namedEnd().isAfter(newest)).count();
  }

  /** Notes a gap in the oplog, after which a restore depends on the backup in progress. */
  void oplogLost() {
    dispensable = false;
    watched = false;
  }

  boolean isRunning() {
    return run != null;
  }

  /** Begins a backup whose failure does not end the archiver. */
  void attempt() {
    dispensable = true;
    watched = true;
    take();
  }

  /** Stops the backup in progress, and begins no other. */
  void stop() {
    stopped = true;
    if (run != null) {
      run.stop();
    }
  }

  void withSearchFiles(boolean wanted) {
    takesSearchFiles = wanted;
  }

  /** Begins a backup; if one is already copying its files, another follows it. */
  void take() {
    if (stopped) {
      return;
    }
    wantsBackup = true;
    if (run == null) {
      run = new BackupRun(ports, address, Doc.EMPTY, new RunListener()).ofFollower(limits.keep());
      run.withSearchFiles(takesSearchFiles).start();
    }
    run.notBefore(owner.earliestEnd());
  }

  private final class RunListener implements BackupRun.Listener {
    @Override
    public void connected() {
      listener.connected();
    }

    @Override
    public void opened(BackupManifest backup) {
      wantsBackup = false;
      listener.opened(backup);
      owner.opened(backup);
    }

    @Override
    public void moved(long bytes) {
      listener.moved(bytes);
    }

    @Override
    public void found(long bytes) {
      listener.found(bytes);
    }

    @Override
    public void mending(String problem) {
      listener.mending(problem);
    }

    @Override
    public void searchIndexLeftOut(String problem) {
      listener.searchIndexLeftOut(problem);
    }

    @Override
    public void warned(String problem) {
      listener.warned(problem);
    }

    @Override
    public void retrying(String reason) {
      listener.retrying(reason);
    }

    @Override
    public void done(BackupManifest backup, BackupRun.Totals totals) {
      run = null;
      dispensable = false;
      watched = false;
      // forces a recount against the new backup
      bytesUntilRecount = 0;
      listener.done(backup, totals);
      owner.ended();
      if (wantsBackup) {
        take();
      }
    }

    @Override
    public void failed(TapdbException why) {
      if ((dispensable && why.code() == ErrorCode.DATA_CORRUPTION_DETECTED)
          || (watched && why.code() == ErrorCode.OPERATION_FAILED)
          || why.code() == ErrorCode.CHECKSUM_MISMATCH) {
        // the last backup and the oplog since are all the more needed; a later try follows
        run = null;
        dispensable = false;
        watched = false;
        owner.ended();
        listener.retrying(why.getMessage());
        return;
      }
      boolean isTransient =
          why.code() == ErrorCode.CONFLICTING_OPERATION_IN_PROGRESS
              || (owner.hasReachedSource() && why.code() == ErrorCode.HOST_UNREACHABLE);
      if (!isTransient) {
        owner.failed(why);
        return;
      }
      listener.retrying(why.getMessage());
      ports.workers().schedule(BUSY_MILLIS, () -> ports.loop().execute(this::again));
    }

    private void again() {
      run = null;
      take();
    }
  }
}
