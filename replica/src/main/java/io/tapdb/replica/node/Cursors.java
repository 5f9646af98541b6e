// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.session.SessionId;
import io.tapdb.replica.port.NodeClock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The open cursors by id. Their number and their memory are limited, and idle cursors time out.
 * Thread-safe.
 */
public final class Cursors {
  private final Map<Long, OpenCursor> open = new ConcurrentHashMap<>();
  private final AtomicInteger places = new AtomicInteger();
  private final LongAdder timedOut = new LongAdder();

  /** The last ids that {@link #killForMemory} was called with. */
  private final BlockingQueue<Long> killedForMemory = new ArrayBlockingQueue<>(1024);

  private final RandomGenerator random;
  private final NodeClock clock;
  private final int limit;
  private final MemoryAccount memory;

  /**
   * Creates an empty registry.
   *
   * @param random thread-safe
   * @param limit the maximum number of cursors
   * @param memory where the cursors are charged for what they hold
   */
  public Cursors(RandomGenerator random, NodeClock clock, int limit, MemoryAccount memory) {
    this.random = random;
    this.clock = clock;
    this.limit = limit;
    this.memory = memory;
  }

  /**
   * Keeps a detached cursor for later requests.
   *
   * @throws TapdbException {@link ErrorCode#RESOURCE_EXHAUSTED} if there are too many, {@link
   *     ErrorCode#EXCEEDED_MEMORY_LIMIT} if they use too much memory; the caller then still owns
   *     the cursor
   */
  public OpenCursor add(Namespace namespace, QueryCursor cursor, OpenCursor.Keeping keeping) {
    if (places.incrementAndGet() > limit) {
      places.decrementAndGet();
      throw new TapdbException(
          ErrorCode.RESOURCE_EXHAUSTED,
          "there are " + limit + " open cursors already; read them to their end or kill them");
    }
    while (true) {
      long drawn = random.nextLong() >>> 1;
      long id = cursor.resumeToken() == null ? drawn | 1 : (drawn | 2) & ~1L;
      OpenCursor added =
          new OpenCursor(id, namespace, cursor, keeping, memory.open(), clock.millis());
      if (open.putIfAbsent(id, added) == null) {
        try {
          added.charge();
        } catch (TapdbException tooMuch) {
          remove(added);
          throw tooMuch;
        }
        return added;
      }
    }
  }

  /** Whether a cursor is open and waits for data at its end. */
  public boolean awaitsData(long id) {
    OpenCursor found = open.get(id);
    return found != null && found.keeping().awaitsData();
  }

  /**
   * Whether an id is that of a change stream: errors depend on that even after a rollback has
   * closed it.
   */
  public static boolean isOfStream(long id) {
    return id % 2 == 0;
  }

  /**
   * Checks a cursor out for use.
   *
   * @throws TapdbException if there is no such cursor, it is in use, or it belongs to another
   *     collection
   */
  public OpenCursor checkOut(long id, Namespace namespace) {
    OpenCursor found = open.get(id);
    if (found == null) {
      throw notFound(id);
    }
    if (!found.namespace().equals(namespace)) {
      throw new TapdbException(
          ErrorCode.UNAUTHORIZED,
          "Requested getMore on namespace '"
              + namespace
              + "', but cursor belongs to a different namespace "
              + found.namespace());
    }
    return switch (found.checkOut()) {
      case YES -> found;
      case IN_USE ->
          throw new TapdbException(
              ErrorCode.CURSOR_IN_USE, "cursor id " + id + " is already in use");
      case GONE -> throw notFound(id);
    };
  }

  private TapdbException notFound(long id) {
    if (killedForMemory.contains(id)) {
      // drivers resume a change stream whose cursor is not found
      return new TapdbException(
          isOfStream(id) ? ErrorCode.CURSOR_NOT_FOUND : ErrorCode.EXCEEDED_MEMORY_LIMIT,
          "cursor id " + id + " was closed because the heap of the node was nearly full");
    }
    return new TapdbException(ErrorCode.CURSOR_NOT_FOUND, "cursor id " + id + " not found");
  }

  /**
   * Returns a detached cursor after use.
   *
   * @throws TapdbException {@link ErrorCode#EXCEEDED_MEMORY_LIMIT} if it uses so much memory now
   *     that it had to be closed
   */
  public void checkIn(OpenCursor cursor) {
    try {
      cursor.charge();
    } catch (TapdbException tooMuch) {
      finish(cursor);
      throw tooMuch;
    }
    if (cursor.checkIn(clock.millis())) {
      cursor.cursor().close();
    }
  }

  /** Closes a cursor that the caller has checked out. */
  public void finish(OpenCursor cursor) {
    remove(cursor);
    cursor.cursor().close();
  }

  private void remove(OpenCursor cursor) {
    if (open.remove(cursor.id()) != null) {
      places.decrementAndGet();
      cursor.release();
    }
  }

  /**
   * Kills a cursor, now or when the request that uses it is done, which no longer waits for more;
   * returns false if there is none.
   */
  public boolean kill(long id) {
    OpenCursor found = open.get(id);
    if (found == null) {
      return false;
    }
    boolean close = found.kill();
    remove(found);
    found.endWait();
    if (close) {
      found.cursor().close();
    }
    return true;
  }

  /** Like {@link #kill}, but its client learns that the heap was full. */
  boolean killForMemory(long id) {
    while (!killedForMemory.offer(id)) {
      killedForMemory.poll();
    }
    return kill(id);
  }

  /** Kills the cursors of those sessions. */
  public void killOf(Predicate<SessionId> sessions) {
    for (OpenCursor each : List.copyOf(open.values())) {
      SessionId session = each.session();
      if (session != null && sessions.test(session)) {
        kill(each.id());
      }
    }
  }

  /** Kills the cursors that a session has opened in transactions up to that number. */
  public void killInTransactionsOf(SessionId session, long number) {
    for (OpenCursor each : List.copyOf(open.values())) {
      if (each.transaction() >= 0
          && each.transaction() <= number
          && session.equals(each.session())) {
        kill(each.id());
      }
    }
  }

  /** Kills cursors that have been idle for the given time. */
  public void expire(long idleMillis) {
    long since = clock.millis() - idleMillis;
    for (OpenCursor each : List.copyOf(open.values())) {
      if (each.expire(since)) {
        remove(each);
        each.cursor().close();
        timedOut.increment();
      }
    }
  }

  /** The cursor with that id, for inspection only; null if there is none. */
  public OpenCursor find(long id) {
    return open.get(id);
  }

  public int size() {
    return open.size();
  }

  /** The memory that all open cursors use. */
  public long heldBytes() {
    return memory.used();
  }

  /** The number of cursors that timed out. */
  public long timedOut() {
    return timedOut.sum();
  }

  public Collection<OpenCursor> all() {
    return open.values();
  }

  public void closeAll() {
    List.copyOf(open.keySet()).forEach(this::kill);
  }
}
