// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import io.tapdb.invariant.Invariant;
import io.tapdb.invariant.InvariantViolation;
import io.tapdb.invariant.io.LargeBuffers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * A limit on the memory of one kind of holder, such as all cursors, in the tree of a node's
 * accounts. Bytes count in an account and in all above it, and have to fit into each. Holders take
 * them through a {@link Reservation}. Thread-safe.
 */
public final class MemoryAccount {
  /** A holder of so much is a large one. */
  private static final long LARGE_BYTES = 1 << 20;

  private static final Invariant NEVER_NEGATIVE =
      new Invariant("a memory account is never negative");
  private static final Invariant RELEASED =
      new Invariant("all reserved memory is released when its holder ends");

  /** A stack trace costs as much as a request, so only the first reservations get one. */
  private static final int TRACED_RESERVATIONS = 500;

  private final String name;
  private final MemoryAccount parent;
  private final long limit;
  private final List<MemoryAccount> children = new CopyOnWriteArrayList<>();
  private final AtomicLong used = new AtomicLong();
  private volatile boolean tight;
  private volatile boolean letsWait;

  /** What the large holders have that wait for more, and how many waits have succeeded. */
  private final AtomicLong heldByWaiting = new AtomicLong();

  private final AtomicLong served = new AtomicLong();

  /**
   * The traced reservations that are not closed, each with the stack of its first charge. Empty
   * without {@link Invariant#THOROUGH}.
   */
  private final Map<Reservation, Throwable> charged = new ConcurrentHashMap<>();

  private final AtomicLong traced = new AtomicLong();

  private MemoryAccount(String name, MemoryAccount parent, long limit) {
    this.name = name;
    this.parent = parent;
    this.limit = limit;
  }

  /** The top of a tree. */
  public static MemoryAccount root(String name, long limit) {
    return new MemoryAccount(name, null, limit);
  }

  /** Adds an account below this one. The limits of siblings may add up to more than this limit. */
  public MemoryAccount child(String childName, long childLimit) {
    MemoryAccount child = new MemoryAccount(childName, this, childLimit);
    children.add(child);
    return child;
  }

  /** Says that its holders end soon, so that one that finds no room for a large charge waits. */
  public MemoryAccount letWait() {
    letsWait = true;
    return this;
  }

  /**
   * Repeats a charge for as long as those who wait are served. A large holder goes first, but does
   * not wait if it would not fit beside all that wait: they never wait for each other.
   */
  boolean awaitRoom(long holderBytes, long more, BooleanSupplier charge) {
    if (!letsWait || more < LargeBuffers.MIN_BYTES || more > limit - holderBytes) {
      return false;
    }
    if (holderBytes < LARGE_BYTES) {
      return awaitTurn(() -> heldByWaiting.get() == 0 && charge.getAsBoolean());
    }
    try {
      return more <= limit - heldByWaiting.addAndGet(holderBytes) && awaitTurn(charge);
    } finally {
      heldByWaiting.addAndGet(-holderBytes);
    }
  }

  private boolean awaitTurn(BooleanSupplier charge) {
    for (long seen = -1; seen != served.get(); ) {
      seen = served.get();
      if (LargeBuffers.await(charge)) {
        served.incrementAndGet();
        return true;
      }
    }
    return false;
  }

  /** An empty reservation for one holder. */
  public Reservation open() {
    return new Reservation(this);
  }

  public String name() {
    return name;
  }

  public long limit() {
    return limit;
  }

  public long used() {
    return used.get();
  }

  /** Sets whether large holders get only half of the limit. They keep what they have. */
  public void tighten(boolean halved) {
    tight = halved;
  }

  public boolean isTight() {
    return tight;
  }

  private long limitFor(long holderBytes) {
    return tight && holderBytes >= LARGE_BYTES ? limit / 2 : limit;
  }

  public List<MemoryAccount> children() {
    return List.copyOf(children);
  }

  /**
   * Checks that this account is empty, once all its holders have ended. The cause of the violation
   * shows where a leaked reservation was first charged, if it was traced.
   */
  public void checkReleased() {
    if (Invariant.THOROUGH && used() != 0) {
      InvariantViolation leak = RELEASED.violated("%d bytes in the account '%s'", used(), name);
      charged.entrySet().stream()
          .filter(each -> each.getKey().bytes() != 0)
          .findAny()
          .ifPresent(each -> leak.initCause(each.getValue()));
      throw leak;
    }
  }

  /** Notes for {@link #checkReleased} that a reservation is about to be charged here. */
  void track(Reservation reservation) {
    if (Invariant.THOROUGH
        && traced.get() < TRACED_RESERVATIONS
        && !charged.containsKey(reservation)) {
      traced.incrementAndGet();
      charged.put(reservation, new Throwable("the reservation was first charged here"));
    }
  }

  void untrack(Reservation reservation) {
    if (Invariant.THOROUGH) {
      charged.remove(reservation);
    }
  }

  /**
   * Adds bytes here and above, or nowhere.
   *
   * @param holderBytes all that their holder would then have
   * @param end the first account above that is left out; null for none
   * @return the account that has no room; null if all have
   */
  MemoryAccount tryAdd(long bytes, long holderBytes, MemoryAccount end) {
    for (MemoryAccount each = this; each != end; each = each.parent) {
      if (!each.tryAddHere(bytes, each.limitFor(holderBytes))) {
        add(-bytes, each);
        return each;
      }
    }
    return null;
  }

  /** Whether a third of the limit would stay free here and above. */
  boolean hasToSpare(long bytes) {
    return bytes <= limit - limit / 3 - used() && (parent == null || parent.hasToSpare(bytes));
  }

  private boolean tryAddHere(long bytes, long max) {
    long before;
    do {
      before = used.get();
      checkNotNegative(before, bytes);
      if (bytes > max - before) {
        return false;
      }
    } while (!used.compareAndSet(before, before + bytes));
    return true;
  }

  /** Adds bytes whatever the limits, or takes them away; {@code end} is as in {@link #tryAdd}. */
  void add(long bytes, MemoryAccount end) {
    for (MemoryAccount each = this; each != end; each = each.parent) {
      long before = each.used.getAndAdd(bytes);
      each.checkNotNegative(before, bytes);
    }
  }

  private void checkNotNegative(long before, long added) {
    if (Invariant.THOROUGH && added < -before) {
      throw NEVER_NEGATIVE.violated("%d added to %d bytes in '%s'", added, before, name);
    }
  }

  /** The lowest account that contains this and the other one; null if they are in two trees. */
  MemoryAccount commonWith(MemoryAccount other) {
    for (MemoryAccount mine = this; mine != null; mine = mine.parent) {
      for (MemoryAccount theirs = other; theirs != null; theirs = theirs.parent) {
        if (mine == theirs) {
          return mine;
        }
      }
    }
    return null;
  }

  TapdbException refusal(String purpose, long bytes) {
    return new TapdbException(
        ErrorCode.EXCEEDED_MEMORY_LIMIT,
        "not enough memory for "
            + purpose
            + ": "
            + bytes
            + " more bytes are needed, and "
            + name
            + " hold "
            + used()
            + " of their limit of "
            + limit
            + (tight ? " bytes, which is halved because the heap is short" : " bytes")
            + "; ask for less at a time, or start the node with a larger --memoryMB");
  }
}
