// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

/**
 * The bytes that one holder has in a {@link MemoryAccount}: an operation, a cursor, a transaction
 * or a connection. It grows before the memory is allocated. Closing gives back all that is left, so
 * a holder that fails leaks nothing; afterwards it counts nothing and refuses nothing. Thread-safe.
 */
public final class Reservation implements AutoCloseable {
  /** For the node's internal work, whose size is bounded in other ways. */
  public static final Reservation UNCOUNTED = new Reservation(null);

  /** Null once closed. */
  private volatile MemoryAccount account;

  private volatile long bytes;

  /** The part of the bytes that {@link #growReusable} has taken. */
  private volatile long reusable;

  Reservation(MemoryAccount account) {
    this.account = account;
  }

  public long bytes() {
    return bytes;
  }

  /**
   * Takes more bytes. For many, a request may wait until others have ended ({@link
   * MemoryAccount#letWait}).
   *
   * @param purpose completes "not enough memory for"
   * @throws TapdbException with {@link ErrorCode#EXCEEDED_MEMORY_LIMIT} if they do not fit
   */
  public void grow(long more, String purpose) {
    MemoryAccount full = take(more);
    if (full != null && !awaitRoom(more)) {
      throw full.refusal(purpose, more);
    }
  }

  /** As {@link #grow}, for a holder that has its own way to wait. */
  public void growAtOnce(long more, String purpose) {
    MemoryAccount full = take(more);
    if (full != null) {
      throw full.refusal(purpose, more);
    }
  }

  private boolean awaitRoom(long more) {
    MemoryAccount own = account;
    return own != null && own.awaitRoom(bytes, more, () -> tryGrow(more));
  }

  /** Takes more bytes if they fit, for a holder that can spill or wait instead. */
  public boolean tryGrow(long more) {
    return take(more) == null;
  }

  /**
   * Takes more bytes only if a third of each limit stays free, so that holders who can spill leave
   * room for those who cannot.
   */
  public boolean tryGrowSparingly(long more) {
    MemoryAccount own = account;
    return own == null || (own.hasToSpare(more) && tryGrow(more));
  }

  /** Whether one of so many parts of its account could still be taken sparingly. */
  public boolean hasPartToSpare(int parts) {
    MemoryAccount own = account;
    return own == null || own.hasToSpare(own.limit() / parts);
  }

  /**
   * Makes sure of room that the steps of a holder use in turn, such as the statements of a batch.
   * So only the largest step is charged, and stays so until the end.
   *
   * @throws TapdbException as {@link #grow} does
   */
  public void growReusable(long total, String purpose) {
    long more = account == null ? 0 : total - reusable;
    if (more > 0) {
      grow(more, purpose);
      synchronized (this) {
        reusable = reusable + more;
      }
    }
  }

  /** Takes more bytes even beyond the limits, for what must not fail. Others then find no room. */
  public void growAnyway(long more) {
    change(more);
  }

  /** Gives bytes back, at most all that it has. */
  public void shrink(long less) {
    change(-less);
  }

  /** Gives back all but so many bytes, for a holder that begins again. */
  public synchronized void shrinkTo(long kept) {
    reusable = 0;
    shrink(Math.max(0, bytes - kept));
  }

  /**
   * Moves all bytes to another account, as when a query becomes an open cursor.
   *
   * @throws TapdbException as {@link #grow} does; the bytes then stay where they are
   */
  public synchronized void moveTo(MemoryAccount other, String purpose) {
    if (account != null) {
      MemoryAccount common = account.commonWith(other);
      MemoryAccount full = other.tryAdd(bytes, bytes, common);
      if (full != null) {
        throw full.refusal(purpose, bytes);
      }
      account.add(-bytes, common);
      account.untrack(this);
      other.track(this);
      account = other;
    }
  }

  @Override
  public void close() {
    if (account != null) {
      synchronized (this) {
        if (account != null) {
          change(-bytes);
          account.untrack(this);
          account = null;
        }
      }
    }
  }

  /** Returns the account that has no room, or null. */
  private MemoryAccount take(long more) {
    if (account == null || more == 0) {
      return null;
    }
    synchronized (this) {
      if (account == null) {
        return null;
      }
      account.track(this);
      MemoryAccount full = account.tryAdd(more, bytes + more, null);
      if (full == null) {
        bytes = bytes + more;
      }
      return full;
    }
  }

  private void change(long difference) {
    if (account == null || difference == 0) {
      return;
    }
    synchronized (this) {
      if (account != null) {
        long applied = Math.max(difference, -bytes);
        account.track(this);
        account.add(applied, null);
        bytes = bytes + applied;
      }
    }
  }
}
