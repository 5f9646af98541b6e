// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.backup;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.sync.PeerCalls;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * Takes one backup. If the source fails, it begins again, perhaps at another member and always with
 * a new moment; the files that are complete by then are not fetched again. Confined to the loop.
 */
public final class BackupRun {
  private static final long PAUSE_MILLIS = 500;
  private static final long CLOSE_MILLIS = 2000;
  private static final String LOCK = "backup.lock";

  /** Each attempt makes some progress, also if the source can never read one of its files. */
  private static final int MOST_ATTEMPTS = 20;

  /** Receives the progress of a run, and either {@link #done} or {@link #failed}. */
  public interface Listener {
    /** An attempt has begun; the files have no checksums yet. */
    default void opened(Description backup) {}

    /** That many bytes of the files of this attempt are in the folder. */
    default void moved(long bytes) {}

    /** An attempt has failed, and another follows. */
    default void retrying(String reason) {}

    /** The backup is complete and durable. */
    void done(Description backup, Totals totals);

    void failed(TapdbException why);
  }

  /**
   * What a run has done.
   *
   * @param received bytes transferred, in that many chunks
   * @param shared bytes of the backup that the folder had already
   * @param dropped the number of old backups that were removed
   */
  public record Totals(long received, long chunks, long shared, int dropped) {}

  private final BackupParts parts;
  private final SourceAddress address;
  private final SourceChoice choice;
  private final Doc partial;
  private final Listener listener;
  private int keep;
  private int attempts;
  private Closeable lock;
  private SourceCalls calls;
  private HostPort source;
  private BackupRequests.Opened opened;
  private String name;
  private FileFetch fetch;
  private Description.End firstEnd;
  private long movedNanos;
  private long done;
  private long received;
  private long chunks;
  private long shared;

  /**
   * A run that has not begun.
   *
   * @param partial what a partial backup selects, for its description; empty for a whole one
   */
  public BackupRun(BackupParts parts, SourceAddress address, Doc partial, Listener listener) {
    this.parts = parts;
    this.address = address;
    this.choice = new SourceChoice(address);
    this.partial = partial;
    this.listener = listener;
  }

  /** Has the run drop all but the newest backups at its end; 0 keeps all. */
  public BackupRun keeping(int backups) {
    keep = backups;
    return this;
  }

  /** Begins; on any thread. */
  public void start() {
    calls = new SourceCalls(parts, this::broken, this::fail);
    parts.loop().execute(() -> calls.run(this::begin));
  }

  /** Ends the run without notifying the listener; on any thread. */
  public void stop() {
    parts.loop().execute(() -> leave(this::unlock));
  }

  private void begin() throws IOException {
    lock = parts.folder().disk().lock(LOCK);
    if (lock == null) {
      throw new TapdbException(
          ErrorCode.CONFLICTING_OPERATION_IN_PROGRESS,
          "another backup into " + parts.folder().disk().show("") + " is under way");
    }
    movedNanos = parts.clock().nanos();
    attempt();
  }

  private void attempt() {
    choice.choose(
        calls,
        host -> {
          source = host;
          // a member in memory writes all its data to a file first
          calls.ask(host, BackupRequests.open(), 20 * SourceCalls.ANSWER_MILLIS, this::opened);
        });
  }

  private void opened(Doc reply) throws IOException {
    opened = BackupRequests.Opened.read(reply);
    Description wanted = opened.description();
    if (address.preference() == SourceAddress.Preference.PRIMARY && !wanted.source().primary()) {
      calls.breakOff(0, source + " is no longer the primary");
      return;
    }
    firstEnd = firstEnd == null ? wanted.end() : firstEnd;
    if (!parts.rules().takesEndAgain()) {
      opened = new BackupRequests.Opened(opened.id(), wanted.withEnd(firstEnd));
    }
    Description previous = parts.folder().newestReadable().orElse(null);
    checkSameSource(previous, wanted);
    parts.folder().begin();
    name = parts.folder().nameFor(wanted.end().millis());
    if (!parts.rules().describesLast()) {
      parts.folder().publish(wanted.completed(name, wanted.files(), partial));
    }
    attempts++;
    done = 0;
    shared = 0;
    listener.opened(opened.description());
    fetch = new FileFetch(parts, calls, source, opened, new Fetching());
    fetch.start(previous);
  }

  /** Otherwise the newest backup, and those that are dropped, would be of either source or kind. */
  private void checkSameSource(Description previous, Description wanted) {
    if (previous == null) {
      return;
    }
    if (previous.isPartial() == partial.isEmpty()) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          parts.folder().disk().show("")
              + (previous.isPartial() ? " has partial backups" : " has whole backups")
              + "; give whole and partial ones separate folders");
    }
    if (!previous.source().set().equals(wanted.source().set())) {
      String set = previous.source().set();
      throw new TapdbException(
          ErrorCode.INCONSISTENT_REPLICA_SET_NAMES,
          parts.folder().disk().show("")
              + " has backups of "
              + (set.isEmpty() ? "a standalone node" : "the set '" + set + "'")
              + "; give each source a folder of its own");
    }
  }

  private final class Fetching implements FileFetch.Listener {
    @Override
    public void moved(long more, int transferred) {
      movedNanos = parts.clock().nanos();
      done += more;
      received += transferred;
      chunks += transferred > 0 ? 1 : 0;
      shared += transferred > 0 ? 0 : more;
      listener.moved(done);
    }

    @Override
    public void fetched(List<StoredFile> files) throws IOException {
      BackupFolder folder = parts.folder();
      Description backup = opened.description().completed(name, files, partial);
      folder.disk().settle();
      folder.publish(backup);
      Totals totals = new Totals(received, chunks, shared, folder.prune(keep));
      leave(
          () -> {
            unlock();
            listener.done(backup, totals);
          });
    }
  }

  private void broken(PeerCalls.Failure failure) {
    if (attempts >= MOST_ATTEMPTS
        || parts.clock().nanos() - movedNanos > address.patienceMillis() * 1_000_000) {
      fail(new TapdbException(ErrorCode.HOST_UNREACHABLE, failure.reason()));
      return;
    }
    leave(() -> {});
    listener.retrying(failure.reason());
    calls = new SourceCalls(parts, this::broken, this::fail);
    calls.later(PAUSE_MILLIS, this::attempt);
  }

  private void fail(TapdbException why) {
    leave(
        () -> {
          unlock();
          listener.failed(why);
        });
  }

  /** Ends the attempt, and lets the source release its files. */
  private void leave(Runnable then) {
    calls.end();
    closeQuietly(fetch);
    fetch = null;
    if (opened == null) {
      then.run();
    } else {
      calls.tell(source, BackupRequests.close(opened.id()), CLOSE_MILLIS, then);
      opened = null;
    }
  }

  private void unlock() {
    closeQuietly(lock);
    lock = null;
  }

  static void closeQuietly(Closeable open) {
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException refused) {
      // no backup depends on it, and the next one removes what is left
    }
  }
}
