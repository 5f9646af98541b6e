// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.feed;

import static io.tapdb.document.TimestampOrder.isAfter;
import static io.tapdb.document.TimestampOrder.isBefore;
import static io.tapdb.document.TimestampOrder.later;
import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.number;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.side.Cursor;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Side;
import io.tapdb.tools.migrate.side.Waits;
import io.tapdb.tools.oplog.CommittedOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Reads what a majority of the origin has after a timestamp, on a thread and a few batches ahead.
 */
public final class Feed implements AutoCloseable {
  private static final int AHEAD_BYTES = 4 * Batcher.USUAL_BYTES;
  static final int ENTRIES = 4000;

  /** Changes gather for so long, since a request for each would cost more than their writes. */
  private static final int GATHER_MILLIS = 25;

  private static final int NUDGE_MILLIS = 200;

  private final Side origin;
  private final Scope scope;
  private final Batcher batcher;
  private final BlockingQueue<Batch> ready = new LinkedBlockingQueue<>();
  private final Semaphore room = new Semaphore(AHEAD_BYTES);
  private final ExecutorService thread = Waits.threads("feed", 1);
  private final Future<?> reading;
  private volatile boolean isClosed;
  private volatile long awaited;

  /** The weight of the last batch, which its reader holds until it asks for the next. */
  private int inUse;

  /** Begins to read. */
  public Feed(Side origin, ChangeSource changeSource, Scope scope, long after) {
    this.origin = origin;
    this.scope = scope;
    batcher = new Batcher(after, this::offer);
    Runnable read = changeSource.readsOplog() ? () -> readOplog(after) : () -> readStream(after);
    reading = thread.submit(read);
  }

  /** The next changes, or null if none come in that time. After a failure the feed is of no use. */
  public Batch poll(long millis) {
    room.release(inUse);
    inUse = 0;
    Batch next;
    try {
      next = ready.poll(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException stopped) {
      throw Waits.interrupted();
    }
    if (next == null) {
      if (reading.isDone()) {
        Waits.join(List.of(reading));
        throw Failure.of(
            ErrorCode.CURSOR_NOT_FOUND, origin + " has closed the cursor of its changes");
      }
      return null;
    }
    List<Change> changes = new ArrayList<>();
    int bytes = 0;
    while (true) {
      changes.addAll(next.changes());
      bytes += next.bytes();
      inUse += weight(next);
      if (ready.isEmpty() || bytes + ready.element().bytes() > Batcher.USUAL_BYTES) {
        return new Batch(changes, next.end());
      }
      next = ready.remove();
    }
  }

  /** Somebody waits for all changes up to that timestamp. */
  public void hurry(long time) {
    awaited = time;
  }

  private static int weight(Batch batch) {
    return Math.min(AHEAD_BYTES, batch.bytes());
  }

  private void offer(Batch batch) {
    if (!isClosed) {
      room.acquireUninterruptibly(weight(batch));
      ready.add(batch);
    }
  }

  private void add(Change change) {
    if (change.isIn(scope)) {
      batcher.add(change.detached());
    }
  }

  private void readOplog(long after) {
    CommittedOperations committed = new CommittedOperations(this::entryAt);
    Doc find =
        doc(
            "find",
            "oplog.rs",
            "filter",
            doc("ts", doc("$gte", Value.timestamp(after))),
            "tailable",
            true,
            "batchSize",
            ENTRIES,
            "readConcern",
            doc("level", "majority"));
    try (Cursor cursor = origin.open("local", find)) {
      List<Doc> batch = cursor.next();
      if (isAfter(ChangeSource.oldestEntry(origin), after + 1)) {
        throw lost();
      }
      while (!isClosed) {
        for (Doc entry : batch) {
          long time = number(entry, "ts");
          if (isAfter(time, after)) {
            committed.read(entry, each -> Change.of(time, each, scope).forEach(this::add));
          }
        }
        if (!batch.isEmpty()) {
          batcher.reach(number(batch.getLast(), "ts"));
        }
        if (!cursor.hasMore()) {
          return;
        }
        gather(batch);
        batch = cursor.next();
      }
    }
  }

  private Doc entryAt(long time) {
    Doc entry =
        origin.first("local", doc("find", "oplog.rs", "filter", doc("ts", Value.timestamp(time))));
    if (entry.isEmpty()) {
      throw lost();
    }
    return entry;
  }

  private void readStream(long after) {
    StreamEvents events = new StreamEvents(scope, origin.server(), this::add);
    ShardedCommits commits =
        new ShardedCommits(() -> ShardedCommits.Census.of(origin), events::read);
    Fragments fragments = new Fragments();
    long lastEvent = 0;
    long nudged = Waits.millis();
    try (Cursor cursor = origin.open("admin", StreamEvents.command(origin.server(), after))) {
      while (!isClosed && cursor.hasMore()) {
        List<Doc> batch = fragments.join(cursor.next());
        if (batch.isEmpty() && fragments.isWithinEvent()) {
          continue;
        }
        lastEvent = batch.isEmpty() ? lastEvent : number(batch.getLast(), "clusterTime");
        long time = StreamEvents.timeOf(cursor.token());
        // more may come at the token's time: from its transaction, from another shard, or
        // because the token only repeats where the stream began
        boolean isComplete =
            batch.isEmpty()
                && !origin.server().isSharded()
                && (isAfter(time, after + 1) || time == lastEvent);
        long reached = isComplete ? time : time - 1;
        if (origin.server().isSharded()) {
          reached = commits.pass(batch, reached);
        } else {
          batch.forEach(event -> events.read(event, number(event, "clusterTime")));
        }
        batcher.reach(reached);
        boolean isAwaited = isBefore(reached, later(awaited, lastEvent));
        if (batch.isEmpty()
            && (isAwaited || origin.server().isSharded())
            && Waits.millis() - nudged >= (isAwaited ? NUDGE_MILLIS : 1000)) {
          nudge();
          nudged = Waits.millis();
        }
        gather(batch);
      }
    } catch (Failure failure) {
      throw failure.is(ErrorCode.CHANGE_STREAM_HISTORY_LOST) ? lost() : failure;
    }
  }

  /** A stream waits for its quietest shard, which by itself logs something every ten seconds. */
  private void nudge() {
    Side.ifAllowed(
        () -> origin.admin(doc("appendOplogNote", 1, "data", doc("msg", "tapdb migrate"))));
    if (origin.server().isSharded()) {
      // it also waits for the config servers, which log an entry to answer this
      Doc concern = doc("level", "majority", "afterClusterTime", Value.timestamp(origin.now()));
      Side.ifAllowed(() -> origin.first("config", doc("find", "version", "readConcern", concern)));
    }
  }

  private static void gather(List<Doc> last) {
    if (last.size() < ENTRIES && last.stream().mapToInt(Doc::length).sum() < Batcher.USUAL_BYTES) {
      Waits.sleep(GATHER_MILLIS);
    }
  }

  private Failure lost() {
    return Failure.of(
        ErrorCode.CHANGE_STREAM_HISTORY_LOST,
        "the oplog of "
            + origin
            + " no longer reaches back to the position of this move: enlarge it with replSetResizeOplog, and copy again with tapdb migrate run --restart");
  }

  @Override
  public void close() {
    isClosed = true;
    room.release(AHEAD_BYTES);
    thread.shutdown();
  }
}
