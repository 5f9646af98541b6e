// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backup.source.BackupRequests;
import io.tapdb.backup.source.LogBatch;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.sync.PeerCalls;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * Keeps fetching the committed entries of a source, so that any moment since a backup can be
 * restored. Its {@link BaseBackupScheduler} takes the backups that the oplog continues, and its
 * {@link SpanWatch} checks that they do. Confined to the loop.
 */
public final class OplogArchiver {
  private static final long POLL_MILLIS = 200;
  private static final long PAUSE_MILLIS = 500;

  /** How often an idle source's time is stored. */
  private static final long IDLE_MILLIS = 1000;

  /** How far the stored oplog advances before the source is told again. */
  private static final long REPORT_MILLIS = 5000;

  /** After so long without entries, a secondary may be cut off, and another member is sought. */
  private static final long STALE_NANOS = 15_000_000_000L;

  /** A restore asks for each file since its backup. An idle source fills so many in six days. */
  private static final int MAX_FILES = 50_000;

  private static final String LOCK = "follow.lock";

  /**
   * The sizes of a followed oplog.
   *
   * @param keep which backups stay
   * @param segmentBytes the size from which a file is ended
   * @param minLogBytes an oplog below this size never causes a new backup
   * @param gatherMillis how long entries are held back where files cannot grow
   * @param maxFiles so many such files since the newest backup cause a new one
   */
  public record Limits(
      KeepRule keep, long segmentBytes, long minLogBytes, long gatherMillis, int maxFiles) {
    /** Limits under which nothing is held back for long. */
    public Limits(KeepRule keep, long segmentBytes, long minLogBytes) {
      this(keep, segmentBytes, minLogBytes, IDLE_MILLIS, MAX_FILES);
    }

    /** A copy with another time for which entries are held back. */
    public Limits gathering(long millis) {
      return new Limits(keep, segmentBytes, minLogBytes, millis, maxFiles);
    }

    /** The usual sizes. */
    public static Limits keeping(int keep) {
      return keeping(KeepRule.of(keep));
    }

    /** The same with any rule. */
    public static Limits keeping(KeepRule keep) {
      return new Limits(keep, 64L << 20, 256L << 20);
    }
  }

  /** Receives what happens, also in each backup; {@link #failed} is the end. */
  public interface Listener extends BackupRun.Listener {
    /** A member sends the entries, for the first time or after an interruption. */
    default void following(HostPort source) {}

    /** The oplog is durable up to that entry and time. */
    default void reached(OpTime entry, long millis) {}

    /** The source no longer has the next entries; nothing from here to a new backup is covered. */
    default void lost(OpTime after) {}

    /** The oplog has so many files that the tools will soon lack the memory for their names. */
    default void crowded(int files) {}

    /**
     * The directory has been checked.
     *
     * @param restorable whether a backup leads to the oplog that is being stored
     */
    default void checked(Spans spans, boolean restorable) {}

    /** A backup begins because the newest one, or the oplog since, cannot be restored. */
    default void repairing() {}
  }

  private final BackupPorts ports;
  private final SourceAddress address;
  private final SourceChoice choice;
  private final Limits limits;
  private final Listener listener;
  private final BaseBackupScheduler backups;
  private final SpanWatch watch;
  private Closeable lock;
  private SourceCalls calls;
  private FollowedLog log;
  private String history = "";

  /** A backup that ends before this entry would not be continued by the oplog that follows. */
  private OpTime needed = OpTime.NULL;

  /** Whether the source has ever answered; from then on it is waited for without a limit. */
  private boolean established;

  private boolean connected;
  private long movedNanos;
  private long storedMillis;
  private long durableMillis;

  /** Where the last batch came from. */
  private HostPort sender;

  private boolean flushIsDue;

  private long reportedMillis;

  /** The result of the last check, until a source has been told of it. */
  private Doc unsentSpans;

  public OplogArchiver(BackupPorts ports, SourceAddress address, int keep, Listener listener) {
    this(ports, address, Limits.keeping(keep), listener);
  }

  public OplogArchiver(BackupPorts ports, SourceAddress address, Limits limits, Listener listener) {
    this.ports = ports;
    this.address = address;
    this.choice = new SourceChoice(address);
    this.limits = limits;
    this.listener = listener;
    this.backups = new BaseBackupScheduler(ports, address, limits, listener, new BackupOwner());
    this.watch = new SpanWatch(ports, limits, backups, listener, new WatchOwner());
  }

  /** Sets whether its backups have the files of search indexes; before it begins. */
  public OplogArchiver withSearchFiles(boolean wanted) {
    backups.withSearchFiles(wanted);
    return this;
  }

  /** Begins; on any thread. */
  public void start() {
    ports.loop().execute(() -> newCalls().run(this::begin));
  }

  /** Stores what is held back, and ends; on any thread. */
  public void stop() {
    ports.loop().execute(this::end);
  }

  private SourceCalls newCalls() {
    if (calls != null) {
      calls.end();
    }
    connected = false;
    calls = new SourceCalls(ports, this::broken, this::avoid, this::fail);
    return calls;
  }

  private void begin() throws IOException {
    BackupDirectory directory = ports.directory();
    lock = directory.disk().lock(LOCK);
    if (lock == null) {
      throw new TapdbException(
          ErrorCode.CONFLICTING_OPERATION_IN_PROGRESS,
          "another process follows the oplog into " + directory.disk().show(""));
    }
    movedNanos = ports.clock().nanos();
    BackupManifest newest = directory.newestReadable().orElse(null);
    List<LogSegment> segments = LogSegment.list(directory.disk());
    watch.start();
    needed = segments.isEmpty() ? OpTime.NULL : segments.getLast().after();
    history = newest == null ? "" : newest.source().history();
    if (!directory.disk().appends()) {
      backups.countFiles();
    }
    if (newest == null) {
      backups.take();
    } else if (segments.isEmpty()) {
      follow(newest.end().entry(), true);
    } else {
      resume(segments, newest.end().entry());
    }
  }

  private void resume(List<LogSegment> segments, OpTime newest) throws IOException {
    LogSegment last = segments.getLast();
    OpTime end;
    try {
      end = last.end(ports.directory());
    } catch (TapdbException damaged) {
      listener.retrying(damaged.getMessage());
      backups.take();
      return;
    }
    follow(end, last.first() && end.equals(last.after()));
    if (segments.stream().anyMatch(each -> each.first() && !each.reachesBackTo(newest))) {
      // the backup with which the last stretch began was not completed
      backups.take();
    }
  }

  private void follow(OpTime after, boolean first) {
    BackupDisk disk = ports.directory().disk();
    log =
        disk.appends()
            ? new AppendedLog(disk, after, first, limits.segmentBytes())
            : new GatheredLog(disk, after, first, limits.segmentBytes());
    watch.beginsAfter(after);
    newCalls().run(this::connect);
  }

  private void connect() {
    choice.choose(calls, this::poll);
  }

  private void poll(HostPort source) {
    poll(source, log.at(), BackupRequests.BATCH_BYTES);
  }

  private void poll(HostPort source, OpTime after, int bytes) {
    long asked = ports.clock().nanos();
    calls.ask(
        source,
        BackupRequests.follow(after, history, bytes),
        SourceCalls.ANSWER_MILLIS,
        reply ->
            received(
                source, BackupRequests.Entries.read(reply, after), ports.clock().nanos() - asked));
  }

  private void received(HostPort source, BackupRequests.Entries entries, long tookNanos)
      throws IOException {
    if (entries == null) {
      calls.breakOff(0, "entries from " + source + " are damaged");
      return;
    }
    if (!connected) {
      connected = true;
      established = true;
      listener.following(source);
    }
    LogBatch batch = entries.batch();
    if (entries.more()) {
      // the next batch travels while this one is stored
      long roundTrip = calls.roundTripNanos(source);
      poll(source, batch.last(), BatchSize.after(batch.bytes(), tookNanos, roundTrip));
    }
    if (!batch.isEmpty() || batch.millis() >= storedMillis + IDLE_MILLIS || wentBack(batch)) {
      sender = source;
      sendSpans();
      store(batch);
    }
    if (entries.more()) {
      return;
    }
    if ((choice.prefersPrimary() && !entries.primary())
        || ports.clock().nanos() - movedNanos > STALE_NANOS) {
      calls.later(IDLE_MILLIS, this::connect);
    } else {
      calls.later(POLL_MILLIS, () -> poll(source));
    }
  }

  /** A secondary does not date a batch without entries. */
  private boolean wentBack(LogBatch batch) {
    return batch.millis() > 0 && batch.millis() < storedMillis - Position.SKEW_MILLIS;
  }

  private void store(LogBatch batch) throws IOException {
    boolean completed = log.append(batch);
    storedMillis = batch.millis();
    if (!batch.isEmpty()) {
      // the damaged entries may be behind
      choice.avoidNone();
    }
    movedNanos = ports.clock().nanos();
    if (!log.holdsBack()) {
      reached();
    } else if (!flushIsDue) {
      // this timer outlives the calls: the last entries of a source that has died matter most
      flushIsDue = true;
      ports
          .workers()
          .schedule(
              limits.gatherMillis(), () -> ports.loop().execute(() -> calls.run(this::flush)));
    }
    backups.appended(batch.bytes(), completed);
  }

  private void flush() throws IOException {
    flushIsDue = false;
    if (log != null && log.holdsBack()) {
      log.flush();
      reached();
    }
  }

  private void reached() throws IOException {
    durableMillis = storedMillis;
    watch.stored(new Position(log.at(), durableMillis));
    listener.reached(log.at(), durableMillis);
    report(sender, durableMillis);
    if (!ports.directory().disk().appends()) {
      backups.fileWritten();
    }
  }

  /** Tells the source up to when the oplog can be restored, for the set's metrics. */
  private void report(HostPort source, long millis) {
    if (watch.isRestorable() && Math.abs(millis - reportedMillis) >= REPORT_MILLIS) {
      reportedMillis = millis;
      calls.tell(source, BackupRequests.stored(millis), SourceCalls.ANSWER_MILLIS, () -> {});
    }
  }

  private void sendSpans() {
    if (unsentSpans != null && sender != null && connected) {
      calls.tell(sender, unsentSpans, SourceCalls.ANSWER_MILLIS, () -> {});
      unsentSpans = null;
    }
  }

  /** Entries that no member can read are as lost as those that all have dropped. */
  private void avoid(HostPort member, String reason) {
    choice.avoid(member, reason);
    listener.retrying(member + ": " + reason);
    if (choice.avoidsAll()) {
      newCalls().later(PAUSE_MILLIS, this::beginAgain);
    } else {
      newCalls().later(PAUSE_MILLIS, this::connect);
    }
  }

  private void broken(PeerCalls.Failure failure) {
    if (failure.code() == ErrorCode.CHANGE_STREAM_HISTORY_LOST.code()) {
      newCalls().run(this::beginAgain);
    } else if (!established && failure.code() == ErrorCode.INCONSISTENT_REPLICA_SET_NAMES.code()) {
      fail(new TapdbException(ErrorCode.INCONSISTENT_REPLICA_SET_NAMES, failure.reason()));
    } else if (!established
        && ports.clock().nanos() - movedNanos > address.timeoutMillis() * 1_000_000) {
      fail(new TapdbException(ErrorCode.HOST_UNREACHABLE, failure.reason()));
    } else {
      listener.retrying(failure.reason());
      newCalls().later(PAUSE_MILLIS, this::connect);
    }
  }

  private void beginAgain() throws IOException {
    choice.avoidNone();
    backups.oplogLost();
    needed = log.at();
    log.close();
    log = null;
    watch.beginsAfter(null);
    listener.lost(needed);
    BackupManifest newest = ports.directory().newestReadable().orElse(null);
    if (newest != null && LogBatch.isLater(newest.end().entry(), needed)) {
      follow(newest.end().entry(), true);
    } else {
      backups.take();
    }
  }

  private final class BackupOwner implements BaseBackupScheduler.Owner {
    @Override
    public OpTime earliestEnd() {
      return log == null ? needed : log.at();
    }

    @Override
    public boolean hasReachedSource() {
      return established;
    }

    /** The oplog is fetched meanwhile, because the files may take longer than it reaches. */
    @Override
    public void opened(BackupManifest backup) {
      established = true;
      history = backup.source().history();
      if (log == null) {
        follow(backup.end().entry(), true);
      }
    }

    @Override
    public void ended() {
      watch.check();
    }

    @Override
    public void failed(TapdbException why) {
      fail(why);
    }
  }

  private final class WatchOwner implements SpanWatch.Owner {
    @Override
    public void endFile() throws IOException {
      if (log != null && !log.holdsBack()) {
        log.close();
      }
    }

    /** Another source may have moved into a directory that was emptied. */
    @Override
    public void checked(Spans spans, Doc report) {
      String theirs =
          spans.newestSound().map(each -> each.backup().manifest().source().history()).orElse("");
      if (!theirs.isEmpty() && !history.isEmpty() && !theirs.equals(history)) {
        fail(
            new TapdbException(
                ErrorCode.INCONSISTENT_REPLICA_SET_NAMES,
                "the backups in the directory are now of another set or node"
                    + BackupRequests.OWN_DIRECTORY));
        return;
      }
      unsentSpans = report;
      sendSpans();
      report(sender, durableMillis);
    }
  }

  private void fail(TapdbException why) {
    end();
    listener.failed(why);
  }

  private void end() {
    calls.end();
    backups.stop();
    watch.stop();
    BackupRun.closeQuietly(log);
    BackupRun.closeQuietly(lock);
  }
}
