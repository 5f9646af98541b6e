// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.backup.client.BackupDirectory;
import io.tapdb.backup.client.BackupPorts;
import io.tapdb.backup.client.BackupRun;
import io.tapdb.backup.client.KeepRule;
import io.tapdb.backup.client.OplogArchiver;
import io.tapdb.backup.client.SourceAddress;
import io.tapdb.backup.client.Spans;
import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backupstore.disk.ObjectBackups.Use;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.peer.Peers;
import io.tapdb.server.process.SystemClock;
import io.tapdb.server.process.WorkerPool;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Takes backups into a directory on real threads, and says what happens. */
public final class TakeBackup {
  private static final long REACHED_NANOS = 60_000_000_000L;
  private static final long LAST_STORE_SECONDS = 10;

  private final Place dir;
  private final Terminal terminal;
  private KeepRule keep = KeepRule.of(0);
  private boolean fullSpeed;
  private boolean searchFiles = true;

  public TakeBackup(Place dir, Terminal terminal) {
    this.dir = dir;
    this.terminal = terminal;
  }

  /** Has each backup prune the directory by a rule. */
  public TakeBackup keeping(KeepRule rule) {
    keep = rule;
    return this;
  }

  /** Sets whether a single backup goes on without pauses while its source takes writes. */
  TakeBackup atFullSpeed(boolean wanted) {
    fullSpeed = wanted;
    return this;
  }

  /** Sets whether backups have the files of search indexes. */
  TakeBackup withSearchFiles(boolean wanted) {
    searchFiles = wanted;
    return this;
  }

  /**
   * Takes one backup.
   *
   * @param partial what a partial backup selects; empty for a whole one
   * @throws TapdbException if it is not complete
   */
  public BackupManifest once(Peers peers, SourceAddress address, Doc partial) throws IOException {
    Report report = new Report(address, false);
    return run(
        peers,
        report,
        ports ->
            new BackupRun(ports, address, partial, report)
                .keeping(keep)
                .atFullSpeed(fullSpeed)
                .withSearchFiles(searchFiles)
                .start());
  }

  /**
   * Follows the oplog; returns only by an exception.
   *
   * @param seconds how long entries are gathered where files cannot grow
   */
  void follow(Peers peers, SourceAddress address, int seconds) throws IOException {
    Report report = new Report(address, true);
    OplogArchiver.Limits limits = OplogArchiver.Limits.keeping(keep).gathering(seconds * 1000L);
    run(
        peers,
        report,
        ports -> {
          OplogArchiver archiver =
              new OplogArchiver(ports, address, limits, report).withSearchFiles(searchFiles);
          Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(archiver, ports, report)));
          archiver.start();
        });
  }

  /** Gives a follower that is told to end the time to store what it holds. */
  private static void stop(OplogArchiver archiver, BackupPorts ports, Report report) {
    if (!report.end.isDone()) {
      archiver.stop();
      CompletableFuture.runAsync(() -> {}, ports.loop())
          .completeOnTimeout(null, LAST_STORE_SECONDS, TimeUnit.SECONDS)
          .join();
    }
  }

  private BackupManifest run(Peers peers, Report report, Consumer<BackupPorts> start)
      throws IOException {
    BackupDirectory directory = dir.open(report.follows ? Use.FOLLOW : Use.BACKUP, report::warn);
    WorkerPool loop = new WorkerPool(1, Integer.MAX_VALUE, report.end::completeExceptionally);
    // one thread for the timer, and one for a listing
    WorkerPool workers = new WorkerPool(2, Integer.MAX_VALUE, report.end::completeExceptionally);
    try {
      start.accept(new BackupPorts(peers, loop, workers, new SystemClock(), directory));
      return report.end.join();
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof TapdbException why) {
        throw new TapdbException(
            why.code(),
            report.begun
                ? "the backup is not complete: " + why.getMessage()
                : why.getMessage() + advice(why, report.wasConnected));
      }
      throw failed;
    } finally {
      var unused = loop.stop();
      unused = workers.stop();
    }
  }

  /**
   * What to do about a backup that has not begun; {@code answered} says that a source was found.
   */
  private static String advice(TapdbException why, boolean answered) {
    if (why.code() != ErrorCode.HOST_UNREACHABLE) {
      return "";
    }
    if (answered) {
      return DiskFullException.isReportedBy(why.getMessage())
          ? ". A source needs a little room on its own disk: make some, or choose another member"
              + " with readPreference=secondary or directConnection=true in the URI"
          : "";
    }
    return why.getMessage().contains(": it is ")
        ? ""
        : ". Is a node running there, and does it need --tls?";
  }

  private final class Report implements OplogArchiver.Listener {
    final CompletableFuture<BackupManifest> end = new CompletableFuture<>();
    volatile boolean begun;
    volatile boolean wasConnected;
    private final SourceAddress address;
    private final boolean follows;
    private long begunNanos = System.nanoTime();
    private long reachedNanos = System.nanoTime();
    private volatile Bar bar;
    private String problem = "";
    private boolean restorable;
    private String covered = "";

    Report(SourceAddress address, boolean follows) {
      this.address = address;
      this.follows = follows;
    }

    /** Until then the tool has mostly loaded its classes. */
    @Override
    public void connected() {
      if (!wasConnected) {
        wasConnected = true;
        begunNanos = System.nanoTime();
      }
    }

    @Override
    public void opened(BackupManifest backup) {
      if (follows && !begun) {
        begunNanos = System.nanoTime();
      }
      begun = true;
      String host = backup.source().host();
      say(
          host.isEmpty() && address.seeds().contains(ToolNode.HOST)
              ? "Storing the copy in " + HumanReadable.count(backup.files().size(), "data block")
              : "Starting backup of "
                  + HumanReadable.source(backup)
                  + " from "
                  + (host.isEmpty() ? address.seeds().getFirst() : host)
                  + " as of "
                  + HumanReadable.time(backup.end().millis())
                  + " with "
                  + HumanReadable.count(backup.files().size(), "data block"));
      bar = terminal.bar(backup.bytes());
    }

    @Override
    public void moved(long bytes) {
      bar.moveTo(bytes);
    }

    @Override
    public void found(long bytes) {
      bar.skip(bytes);
    }

    @Override
    public void mending(String problem) {
      warn(problem + "; fetching it again");
    }

    @Override
    public void searchIndexLeftOut(String problem) {
      warn(problem + "; the backup goes on without the files of that search index");
    }

    @Override
    public void retrying(String reason) {
      if (!reason.equals(problem)) {
        problem = reason;
        warn(reason + "; trying again");
      }
    }

    @Override
    public void done(BackupManifest backup, BackupRun.Totals totals) {
      begun = false;
      bar.finish();
      if (!totals.leftOver().isEmpty()) {
        warn("old backups and files were not all removed: " + totals.leftOver());
      }
      say(
          "Backup "
              + backup.name()
              + " is complete"
              + (totals.shared() == 0
                  ? ""
                  : "; "
                      + HumanReadable.bytes(totals.shared())
                      + " of it were in the folder already")
              + (totals.dropped() == 0
                  ? ""
                  : "; removed " + HumanReadable.count(totals.dropped(), "old backup")));
      boolean isSmaller = totals.received() < backup.content().bytes();
      say(
          "Received "
              + HumanReadable.bytes(totals.received())
              + (isSmaller ? " of compressed data in " : " of files and oplog in ")
              + HumanReadable.count(totals.chunks(), "chunk")
              + " for "
              + HumanReadable.count(backup.content().collections(), "collection")
              + " in "
              + HumanReadable.seconds(System.nanoTime() - begunNanos)
              + ", "
              + HumanReadable.bytes(backup.content().bytes())
              + (isSmaller ? " uncompressed" : " of documents")
              + "; not included: "
              + String.join(", ", backup.omitted()));
      if (!follows) {
        end.complete(backup);
      }
    }

    @Override
    public void warned(String trouble) {
      warn(trouble);
    }

    @Override
    public void repairing() {
      say("Taking a new backup to repair " + dir);
    }

    @Override
    public void checked(Spans spans, boolean isRestorable) {
      restorable = isRestorable && !spans.all().isEmpty();
      String since = restorable ? HumanReadable.time(spans.all().getLast().fromMillis()) : "";
      if (restorable && !since.equals(covered)) {
        say("Any moment since " + since + " can be restored");
      }
      covered = since;
    }

    @Override
    public void following(HostPort source) {
      problem = "";
      say("Following the oplog of " + source + " until this process is stopped");
    }

    @Override
    public void reached(OpTime entry, long millis) {
      if (System.nanoTime() - reachedNanos > REACHED_NANOS) {
        reachedNanos = System.nanoTime();
        say(
            restorable
                ? "The oplog is stored up to " + HumanReadable.time(millis)
                : "The oplog is still fetched, but no backup is known to lead to it");
      }
    }

    @Override
    public void lost(OpTime after) {
      warn(
          "the source no longer has the oplog after "
              + HumanReadable.time(after.seconds() * 1000)
              + "; the time from then to the next backup cannot be restored");
    }

    @Override
    public void crowded(int files) {
      warn(
          "the oplog in "
              + dir
              + " has "
              + HumanReadable.count(files, "object")
              + ", and the tools run out of memory at about a million; keep less with"
              + " --keep-for or --keep, or begin another --dir");
    }

    @Override
    public void failed(TapdbException why) {
      endLine();
      end.completeExceptionally(why);
    }

    private void say(String line) {
      endLine();
      terminal.say(line);
    }

    private void warn(String line) {
      endLine();
      terminal.warn(line);
    }

    private void endLine() {
      if (bar != null) {
        bar.close();
      }
    }
  }
}
