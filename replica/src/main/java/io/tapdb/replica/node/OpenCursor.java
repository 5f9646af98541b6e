// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.session.SessionId;
import io.tapdb.replica.changestream.Signal;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.replica.shape.CursorExecution;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * An open cursor, idle or in use by one request. Its state is guarded by its own lock. It is closed
 * exactly once, by the thread that ends it, and never while another thread reads from it.
 */
public final class OpenCursor {
  private final long id;
  private final Namespace namespace;
  private final QueryCursor cursor;
  private final Keeping keeping;
  private final CursorOpener opener;
  private final Reservation memory;
  private final CursorExecution execution = new CursorExecution();
  private volatile Owner owner = new Owner(Identity.NOBODY, any -> {});

  /** Ends the wait of the request that uses it. */
  private volatile Runnable onKill = () -> {};

  /** The number of the transaction that it reads in, or -1. */
  private volatile long transaction = -1;

  /** A new one is in use until it has been charged. */
  private State state = State.IN_USE;

  private final long createdMillis;
  private long lastUsedMillis;
  private long documents;
  private long batches;
  private long allocatedBytes;

  /** What is left of the {@code maxTimeMS} of its query, for all further batches together. */
  private volatile long nanosLeft = Long.MAX_VALUE;

  /** The state of a cursor. */
  private enum State {
    IDLE,
    IN_USE,
    /** In use, and to be closed by the request that uses it. */
    KILLED_IN_USE,
    ENDED
  }

  /** The result of checking a cursor out. */
  enum Taken {
    YES,
    IN_USE,
    /** It was killed or has timed out. */
    GONE
  }

  /**
   * The properties of a cursor.
   *
   * @param immortal whether it never times out
   * @param signal what {@code getMore} waits for at the end, or {@link Signal#NONE} to reply at
   *     once
   * @param request the request that created it, parts of which it keeps anyway; empty for none
   */
  public record Keeping(boolean immortal, Signal signal, Doc request) {
    /** Whether {@code getMore} waits for new documents. */
    public boolean awaitsData() {
      return signal != Signal.NONE;
    }

    private int requestBytes() {
      return request.isEmpty() ? 0 : request.length();
    }
  }

  /**
   * The user that a cursor belongs to.
   *
   * @param identity that user, with the privileges that it had when it opened the cursor
   * @param recheck throws if a user could not open the same cursor now
   */
  public record Owner(Identity identity, Consumer<Identity> recheck) {}

  /** How much has been read from a cursor, and when. */
  public record Account(long createdMillis, long lastUsedMillis, long documents, long batches) {}

  OpenCursor(
      long id,
      Namespace namespace,
      QueryCursor cursor,
      Keeping keeping,
      CursorOpener opener,
      Reservation memory,
      long nowMillis) {
    this.opener = opener;
    this.memory = memory;
    this.id = id;
    this.namespace = namespace;
    this.cursor = cursor;
    this.keeping = keeping;
    this.createdMillis = nowMillis;
    this.lastUsedMillis = nowMillis;
  }

  public long id() {
    return id;
  }

  public Namespace namespace() {
    return namespace;
  }

  public QueryCursor cursor() {
    return cursor;
  }

  /** What its batches add to the statistics of its query. */
  public CursorExecution execution() {
    return execution;
  }

  /** Sets the owner of the cursor, before its id is known to anybody. */
  public void owner(Owner user) {
    owner = user;
  }

  public Owner owner() {
    return owner;
  }

  CursorOpener opener() {
    return opener;
  }

  /** Sets the transaction that the cursor reads in, before its id is known to anybody. */
  public void transaction(long number) {
    transaction = number;
  }

  /** The number of the transaction that the cursor reads in, or -1. */
  public long transaction() {
    return transaction;
  }

  /**
   * Checks that a request belongs to the transaction that created the cursor.
   *
   * @param other the number of the request's transaction, or -1
   */
  public void checkTransaction(long other) {
    if (transaction != other) {
      throw new TapdbException(
          transaction < 0
              ? ErrorCode.CURSOR_OUTSIDE_TRANSACTIONS
              : other < 0
                  ? ErrorCode.CURSOR_NEEDS_TRANSACTION
                  : ErrorCode.CURSOR_OF_OTHER_TRANSACTION,
          "Cannot run getMore on cursor "
              + id
              + ", which was created "
              + (transaction < 0 ? "outside of a transaction" : "in transaction " + transaction)
              + ", "
              + (other < 0 ? "outside of a transaction" : "in transaction " + other));
    }
  }

  /** The session of the cursor, or null. */
  public SessionId session() {
    return opener.session();
  }

  /**
   * Checks that a request belongs to the session that created the cursor.
   *
   * @param other the session of the request, or null
   */
  public void checkSession(SessionId other) {
    SessionId own = session();
    if (Objects.equals(own, other)) {
      return;
    }
    String reason =
        own == null
            ? "which was not created in a session, in session " + other
            : "which was created in session "
                + own
                + (other == null ? ", without an lsid" : ", in session " + other);
    throw new TapdbException(
        own == null
            ? ErrorCode.CURSOR_OUTSIDE_SESSIONS
            : other == null ? ErrorCode.CURSOR_NEEDS_SESSION : ErrorCode.CURSOR_OF_OTHER_SESSION,
        "Cannot run getMore on cursor " + id + ", " + reason);
  }

  /** The time that its batches may still take; {@link Long#MAX_VALUE} for any. */
  public long nanosLeft() {
    return nanosLeft;
  }

  public void nanosLeft(long nanos) {
    nanosLeft = nanos;
  }

  public Keeping keeping() {
    return keeping;
  }

  /** What its query, its request and its statistics hold now; no other thread may use it. */
  long contentBytes() {
    return cursor.heldBytes() + keeping.requestBytes() + execution.bytes();
  }

  /** Where it is charged. */
  Reservation memory() {
    return memory;
  }

  /** What it held after its last batch, with the request that it keeps. */
  public long heldBytes() {
    return memory.bytes();
  }

  /** Gives its memory back for good. */
  void release() {
    memory.close();
    execution.release();
  }

  /** Checks the cursor out if it is idle. */
  synchronized Taken checkOut() {
    return switch (state) {
      case IDLE -> {
        state = State.IN_USE;
        yield Taken.YES;
      }
      case IN_USE -> Taken.IN_USE;
      case KILLED_IN_USE, ENDED -> Taken.GONE;
    };
  }

  /** Records a batch with this number of documents, while its maker runs. */
  public synchronized void countBatch(int more, RunningOperation maker) {
    documents += more;
    batches++;
    allocatedBytes = Math.max(allocatedBytes, maker.allocatedBytes());
  }

  /** The most that was allocated for one of its batches, garbage included. */
  synchronized long allocatedBytes() {
    return allocatedBytes;
  }

  /** What has been read so far. */
  public synchronized Account account() {
    return new Account(createdMillis, lastUsedMillis, documents, batches);
  }

  /** Whether a request is reading from it. */
  public synchronized boolean isInUse() {
    return state == State.IN_USE || state == State.KILLED_IN_USE;
  }

  /** Whether it was killed, and the request that uses it has to end. */
  public synchronized boolean isKilled() {
    return state == State.KILLED_IN_USE;
  }

  /**
   * Calls back when there may be something new at the end, or when the cursor is killed.
   *
   * @return removes the callback
   */
  public Runnable await(Runnable callback) {
    onKill = callback;
    Runnable cancel = keeping.signal().await(callback);
    return () -> {
      onKill = () -> {};
      cancel.run();
    };
  }

  /** Ends the wait of the request that uses the killed cursor, if it waits. */
  void endWait() {
    onKill.run();
  }

  /** Returns the cursor after use; true if it was killed meanwhile and the caller must close it. */
  synchronized boolean checkIn(long nowMillis) {
    lastUsedMillis = nowMillis;
    boolean close = state == State.KILLED_IN_USE;
    state = close ? State.ENDED : State.IDLE;
    return close;
  }

  /** Kills the cursor; true if it is idle and the caller must close it. */
  synchronized boolean kill() {
    boolean close = state == State.IDLE;
    state = isInUse() ? State.KILLED_IN_USE : State.ENDED;
    return close;
  }

  /** Kills the cursor if it has not been used since then; true if the caller must close it. */
  synchronized boolean expire(long sinceMillis) {
    boolean expired = state == State.IDLE && !keeping.immortal() && lastUsedMillis < sinceMillis;
    return expired && kill();
  }
}
