// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import static io.tapdb.document.TimestampOrder.isAfter;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.search.syntax.SearchSyntax;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.engine.store.Snapshot;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * One version of a search index on this member. It decides when its files are fed, refreshed,
 * committed and merged, and what follows a failure. Thread-safe.
 */
final class LocalIndex {
  /** So many rounds of one index come before the next index has its turn. */
  private static final int ROUNDS_PER_STEP = 8;

  private static final long RETRY_MILLIS = 5000;

  /** An index counts as idle after so many refreshes without a change. */
  private static final int IDLE_REFRESHES = 5;

  /** The changes that wait after a build or an outage are old, but mostly indexed within this. */
  private static final long BUSY_MILLIS = 30_000;

  private final SearchIndexHandle handle;
  private final SearchSettings settings;
  private final IndexFiles files;
  private final Overlay overlay;
  private final IndexFeed feed;

  /** Guards the feed and the times. */
  private final ReentrantLock lock = new ReentrantLock(true);

  private long refreshedAt;
  private long committedAt;
  private long failedAt;
  private long verifiedAt;
  private boolean mending;
  private boolean closed;
  private volatile long fedAt;

  /** When the built files last had all that was stable, or were first fed. */
  private volatile long keptUpAt;

  private volatile boolean behind = true;

  /** Whether queries are served before the first build ends, since the collection was small. */
  private volatile boolean answersEarly;

  private volatile BuildHistory history;
  private volatile boolean suspected;
  private volatile boolean mergeWanted;
  private volatile boolean commitWanted;
  private volatile boolean heldBack;
  private volatile String failure;
  private volatile Recall recall;

  /** The timestamp up to which rows should be trimmed; 0 if that is not worth it yet. */
  private volatile long trimmable;

  LocalIndex(SearchIndexHandle handle, BuildHistory history) {
    SearchIndexEntry index = handle.index();
    this.history = history;
    this.handle = handle;
    this.settings = handle.shared().settings();
    this.files =
        handle
            .shared()
            .files()
            .index(handle.name(), SearchSyntax.definition(index.type(), index.definition()));
    this.overlay = new Overlay(handle);
    this.feed = new IndexFeed(handle, files, overlay);
    this.answersEarly = handle.isSmall();
  }

  /** Work on the files. */
  private interface Work {
    void run() throws IOException;
  }

  /** Runs it on open files, under the lock. A failure costs the files at most. */
  private void guarded(Work work) {
    try {
      if (!closed) {
        feed.open();
        work.run();
      }
    } catch (IndexFiles.Damaged damage) {
      boolean isBuilding = feed.hasOpened() && !feed.isBuilt();
      rebuild(damage.getMessage());
      if (isBuilding) {
        // the next build may end the same way, so it waits
        fail(damage);
      }
    } catch (IOException failed) {
      fail(failed);
    }
  }

  private void fail(IOException failed) {
    feed.close();
    handle.shared().counts().failures.increment();
    if (failure == null) {
      handle.report(SearchEvents.Kind.FAILED, String.valueOf(failed.getMessage()));
    }
    failure = String.valueOf(failed.getMessage());
    history = history.withFailure();
  }

  private void rebuild(String reason) {
    handle.shared().counts().rebuilds.increment();
    handle.report(SearchEvents.Kind.REBUILDING, reason);
    history = history();
    recall = null;
    answersEarly = handle.isSmall();
    behind = true;
    try {
      feed.discard();
    } catch (IOException failed) {
      fail(failed);
    }
  }

  /** Gives the files up because of a flaw. */
  void damaged(String reason, Operation operation) {
    Locks.take(lock, operation);
    try {
      if (!closed && feed.isBuilt()) {
        rebuild(reason);
      }
    } finally {
      Locks.release(lock);
    }
  }

  /**
   * Does what is due, unless queries are at it.
   *
   * @param shortOfMemory whether the writers' buffers exceed their budget
   * @return whether there is more to do at once
   */
  boolean step(long now, boolean shortOfMemory, Operation operation) {
    if (suspected && isDue(verifiedAt, RETRY_MILLIS, now)) {
      suspected = false;
      verifiedAt = now;
      var unused = IndexCheck.verify(this, yielding(operation));
    }
    if (lock.hasQueuedThreads() || !lock.tryLock()) {
      return false;
    }
    try {
      if (failure != null && !isDue(failedAt, RETRY_MILLIS, now)) {
        return false;
      }
      failedAt = now;
      guarded(
          () -> {
            advance(now, shortOfMemory, yielding(operation));
            tidy(now);
            failure = null;
          });
      return (behind || mending) && failure == null && !closed;
    } catch (DamagedDataException ofTheStore) {
      // it pauses, so that the other indexes get their turns
      fail(new IOException(ofTheStore.getMessage()));
      throw ofTheStore;
    } finally {
      lock.unlock();
    }
  }

  /** The indexer's work, which offers its processor unless somebody waits for the lock. */
  private Operation yielding(Operation indexer) {
    return () -> {
      indexer.checkForInterrupt();
      if (!lock.hasQueuedThreads()) {
        Preemption.checkpoint(indexer);
      }
    };
  }

  /** A clock that was set back must not stop the work. */
  private static boolean isDue(long last, long interval, long now) {
    return Math.abs(now - last) >= interval;
  }

  private void advance(long now, boolean shortOfMemory, Operation operation) throws IOException {
    boolean due = isDue(refreshedAt, settings.refreshMillis(), now);
    boolean wasBehind = behind;
    long stable = handle.shared().stable();
    behind = false;
    if ((due || wasBehind || !feed.isBuilt()) && (feed.isBehind(stable) || !feed.isBuilt())) {
      committedAt = files.isWriting() ? committedAt : now;
      keptUpAt = wasBehind && feed.isBuilt() && fedAt != 0 ? keptUpAt : now;
      boolean more = true;
      for (int round = 0; more && round < ROUNDS_PER_STEP; round++) {
        more = feed.round(stable, operation);
      }
      behind = more;
      fedAt = now;
    }
    boolean refreshes = due || shortOfMemory || (wasBehind && !behind);
    if (refreshes || mending) {
      mending = feed.mend(operation);
    }
    if (refreshes) {
      feed.refresh();
      refreshedAt = now;
    }
  }

  private void tidy(long now) throws IOException {
    boolean idle = isDue(fedAt, IDLE_REFRESHES * settings.refreshMillis(), now);
    if (feed.isBuilt() && mergeWanted) {
      files.mergeFully();
      mergeWanted = false;
    }
    if (((idle && !mending) || files.needsRest()) && files.isWriting() && !files.isMerging()) {
      rest();
    } else if (commitWanted
        || (files.isWriting() && isDue(committedAt, settings.commitMillis(), now))) {
      commit();
      committedAt = now;
    }
  }

  private void commit() throws IOException {
    feed.commit();
    commitWanted = false;
    if (trimmable == 0 && feed.takeRows(settings.trimRows()) > 0) {
      trimmable = feed.durable();
    }
  }

  private void rest() throws IOException {
    commit();
    feed.refresh();
    files.rest();
  }

  /** Closes its writer to make room for others, unless it is busy. */
  void yieldWriter() {
    if (!files.isMerging() && lock.tryLock()) {
      try {
        guarded(this::rest);
      } finally {
        lock.unlock();
      }
    }
  }

  /** Whether it can serve a query; it reads the last commit first, if nobody has. */
  boolean answers(Operation operation) {
    if (!overlay.hasState() && !feed.hasOpened()) {
      Locks.take(lock, operation);
      try {
        guarded(() -> {});
      } finally {
        Locks.release(lock);
      }
    }
    return isQueryable();
  }

  /** Whether it is known to {@link #answers answer}; this reads nothing. */
  boolean isQueryable() {
    return !heldBack && (overlay.hasState() || answersEarly);
  }

  /** Sets whether it leaves the queries to the outdated files that it is to replace. */
  void holdBack(boolean holds) {
    heldBack = holds;
  }

  boolean isHeldBack() {
    return heldBack;
  }

  BuildHistory history() {
    return isQueryable() ? BuildHistory.ANSWERED : history;
  }

  double progress() {
    return feed.progress();
  }

  /**
   * The state that a snapshot sees, to be released. A query that finds too many changes indexes
   * them first. What is not stable yet, it holds by itself, as far as it has the memory.
   */
  Searchable at(Snapshot snapshot, Charge memory) throws IOException {
    Searchable shared;
    try (Snapshot committed = snapshot.duplicate().under(null)) {
      shared = overlay.at(committed, files.empty(), true, memory);
      if (shared == null) {
        catchUp(committed.timestamp(), memory);
        if (!isQueryable()) {
          throw notBuilt();
        }
        shared = overlay.at(committed, files.empty(), false, memory);
      }
    }
    try {
      List<Long> own = snapshot.ownRecords(handle.collection().recordTable());
      return overlay.with(shared, own, snapshot, memory);
    } finally {
      shared.release();
    }
  }

  private void catchUp(long timestamp, Charge memory) {
    Operation operation = memory.operation();
    handle.shared().counts().queriesThatIndexed.increment();
    Locks.take(lock, operation);
    try {
      guarded(
          () -> {
            boolean more = feed.isBuilt() || answersEarly;
            while (more) {
              more = feed.round(timestamp, operation);
              long buffered = files.bufferBytes();
              if (buffered > settings.heapBytes() || !memory.part().tryResize(buffered)) {
                feed.refresh();
              }
            }
            feed.refresh();
            memory.part().resize(0);
          });
    } finally {
      Locks.release(lock);
    }
  }

  TapdbException notBuilt() {
    return IndexGap.error(
        handle.index(),
        handle
            + " is being built on this member ("
            + Math.round(100 * feed.progress())
            + " %); $listSearchIndexes shows when it is queryable");
  }

  /** The newest state, to be released; or null. */
  Searchable state() {
    return overlay.any();
  }

  /**
   * The last commit, or null. Under the lock no commit replaces it, so a missing file is a flaw.
   */
  PinnedCommit pin(Operation operation) throws IOException {
    Locks.take(lock, operation);
    try {
      return closed ? null : handle.shared().files().pin(handle.name());
    } finally {
      Locks.release(lock);
    }
  }

  /** Has the files checked soon, because a query, a copy or a scrub has failed. */
  void suspect() {
    suspected = true;
  }

  /** Has the segments merged as far as possible, until {@link #isMerging} is false. */
  void compact() {
    mergeWanted = feed.isBuilt();
  }

  /** Has the files committed at the next turn; tells whether waiting for that is over. */
  BooleanSupplier commitSoon() {
    commitWanted = files.isWriting();
    return () -> !commitWanted || !files.isWriting();
  }

  boolean isMerging() {
    return failure == null && ((mergeWanted && feed.isBuilt()) || files.isMerging());
  }

  /** Whether the files have all that is stable, or had at the last step. */
  boolean hasCaughtUp() {
    return feed.isBuilt() && !behind;
  }

  /** Whether enough rows can go that neither its files nor a snapshot needs. */
  boolean isTrimmable(long oldestSnapshot) {
    return trimmable != 0 && !isAfter(trimmable, oldestSnapshot);
  }

  /** The timestamp up to which they can go. */
  long takeTrimmable() {
    long upTo = trimmable;
    trimmable = 0;
    return upTo;
  }

  /** The rows of changes that it needs. */
  RowBacklog.Need need() {
    return new RowBacklog.Need(failure != null, feed.durable(), isQueryable());
  }

  SearchIndexHandle handle() {
    return handle;
  }

  IndexFiles files() {
    return files;
  }

  long fedAt() {
    return fedAt;
  }

  void measured(Recall latest) {
    recall = latest;
  }

  VersionStatus status() {
    Searchable state = overlay.any();
    try {
      return new VersionStatus(
          handle.index(),
          isQueryable(),
          failure,
          feed.progress(),
          feed.lagSeconds(),
          feed.skipped(),
          leftOut(state),
          feed.diskBytes(),
          state == null ? 0 : state.segments(),
          isMerging(),
          feed.isBuilt() && behind && fedAt - keptUpAt >= BUSY_MILLIS,
          recall);
    } finally {
      if (state != null) {
        state.release();
      }
    }
  }

  private LeftOut leftOut(Searchable state) {
    try {
      return state == null ? LeftOut.NONE : state.leftOut();
    } catch (IOException unreadable) {
      suspect();
      return LeftOut.NONE;
    }
  }

  /** Ends its use; with a commit if the files are to be used again. */
  void close(boolean commits) {
    lock.lock();
    try {
      if (commits && failure == null && files.isWriting()) {
        guarded(feed::commit);
      }
      closed = true;
      mergeWanted = false;
      feed.close();
      overlay.close();
    } finally {
      lock.unlock();
    }
  }
}
