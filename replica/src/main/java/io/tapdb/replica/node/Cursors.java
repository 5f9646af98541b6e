// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Namespace;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.session.SessionId;
import io.tapdb.replica.port.NodeClock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.random.RandomGenerator;

/**
 * The open cursors by id. Their memory is limited, at the cost of the client that holds the most
 * ({@link CursorHoldings}), and idle cursors time out. Thread-safe.
 */
public final class Cursors {
  /** What an idle cursor holds whatever its query: its own objects, and its entries here. */
  public static final int BASE_BYTES = 3072;

  private final Map<Long, OpenCursor> open = new ConcurrentHashMap<>();
  private final LongAdder timedOut = new LongAdder();
  private final LongAdder immortal = new LongAdder();

  /** Those that a request has checked out, and will give back or finish. */
  private final Set<Long> pinned = ConcurrentHashMap.newKeySet();

  /** The last ids that {@link #killForMemory} was called with. */
  private final BlockingQueue<Long> killedForMemory = new ArrayBlockingQueue<>(1024);

  private final RandomGenerator random;
  private final NodeClock clock;
  private final int baseBytes;
  private final CursorHoldings holdings;
  private final MemoryAccount memory;

  /**
   * Creates an empty registry.
   *
   * @param random thread-safe
   * @param baseBytes what each cursor is charged besides its content
   * @param memory where the cursors are charged for what they hold
   */
  public Cursors(RandomGenerator random, NodeClock clock, int baseBytes, MemoryAccount memory) {
    this.random = random;
    this.clock = clock;
    this.baseBytes = baseBytes;
    this.holdings = new CursorHoldings(memory.limit());
    this.memory = memory;
  }

  /**
   * Keeps a detached cursor for later requests.
   *
   * @throws TapdbException {@link ErrorCode#EXCEEDED_MEMORY_LIMIT} if there is no room for it; the
   *     caller then still owns the cursor
   */
  public OpenCursor add(
      Namespace namespace, QueryCursor cursor, OpenCursor.Keeping keeping, CursorOpener opener) {
    while (true) {
      long drawn = random.nextLong() >>> 1;
      long id = cursor.resumeToken() == null ? drawn | 1 : (drawn | 2) & ~1L;
      OpenCursor added =
          new OpenCursor(id, namespace, cursor, keeping, opener, memory.open(), clock.millis());
      if (open.putIfAbsent(id, added) == null) {
        immortal.add(keeping.immortal() ? 1 : 0);
        pinned.add(id);
        holdings.add(opener, id);
        if (added.isKilled()) {
          // by closeAll, before it was entered
          holdings.remove(opener, id);
        }
        try {
          charge(added);
        } catch (TapdbException tooMuch) {
          remove(added);
          throw tooMuch;
        }
        giveBack(added);
        return added;
      }
    }
  }

  /** Charges what a cursor holds now, and closes those of a larger client if it has to. */
  private void charge(OpenCursor cursor) {
    Reservation held = cursor.memory();
    long more = baseBytes + cursor.contentBytes() - held.bytes();
    if (more < 0) {
      held.shrink(-more);
    }
    while (more > 0 && !held.tryGrow(more)) {
      // if the cursors hold little, it is others who have taken the memory of clients
      boolean areCause = memory.used() + more > memory.limit() / 2;
      Long payer = areCause ? holdings.payerFor(cursor.opener(), cursor.id(), more) : null;
      if (payer == null) {
        held.grow(more, "one of the open cursors (read or kill others, or sort by an index)");
        break;
      }
      var unused = killForMemory(payer);
    }
    holdings.used(cursor.opener(), cursor.id(), held.bytes());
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
      case YES -> {
        pinned.add(id);
        yield found;
      }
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
          "cursor id "
              + id
              + " was closed because the heap of the node was nearly full, or the memory for cursors was, of which its client held the most");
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
      charge(cursor);
    } catch (TapdbException tooMuch) {
      finish(cursor);
      throw tooMuch;
    }
    giveBack(cursor);
  }

  private void giveBack(OpenCursor cursor) {
    pinned.remove(cursor.id());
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
    holdings.remove(cursor.opener(), cursor.id());
    pinned.remove(cursor.id());
    if (open.remove(cursor.id()) != null) {
      immortal.add(cursor.keeping().immortal() ? -1 : 0);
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

  /** Like {@link #kill}, but its client learns that memory was short. */
  boolean killForMemory(long id) {
    while (!killedForMemory.offer(id)) {
      killedForMemory.poll();
    }
    return kill(id);
  }

  /** Kills the cursors of a session. */
  public void killOf(SessionId session) {
    holdings.of(session).forEach(this::kill);
  }

  /** The sessions that have cursors. */
  public List<SessionId> sessions() {
    return holdings.sessions();
  }

  /** Kills the cursors that a session has opened in transactions up to that number. */
  public void killInTransactionsOf(SessionId session, long number) {
    for (long id : holdings.of(session)) {
      OpenCursor each = open.get(id);
      if (each != null && each.transaction() >= 0 && each.transaction() <= number) {
        kill(id);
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

  /** How many never time out. */
  public long immortal() {
    return immortal.sum();
  }

  /** How many are in use by a request. */
  public long pinned() {
    return pinned.size();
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
