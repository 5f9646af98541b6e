// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

/**
 * The part of an operation's {@link Reservation} that one growing computation uses. It is taken in
 * whole steps and the first step is free, so small values never touch the shared counters. Belongs
 * to one thread.
 */
public final class MemoryClaim implements AutoCloseable {
  public static final int STEP_BYTES = 1 << 20;

  /** A growing buffer has spare room, and exists twice while it is copied. */
  public static final int BUFFER_FACTOR = 3;

  private final Reservation reservation;
  private long taken;

  public MemoryClaim(Operation operation) {
    this.reservation = operation.memory();
  }

  /**
   * Sets the size of the claim.
   *
   * @throws TapdbException if it grows and that much is not free
   */
  public void resize(long bytes) {
    long wanted = bytes - bytes % STEP_BYTES;
    if (wanted > taken) {
      reservation.grow(wanted - taken, "a computed value");
    } else if (wanted < taken) {
      reservation.shrink(taken - wanted);
    }
    taken = wanted;
  }

  /** Sets the size if there is room to spare, for a computation that can do with less. */
  public boolean tryResize(long bytes) {
    long more = bytes - bytes % STEP_BYTES - taken;
    if (more <= 0) {
      resize(bytes);
    } else if (reservation.tryGrowSparingly(more)) {
      taken += more;
    } else {
      return false;
    }
    return true;
  }

  /** Sets the size to what a buffer with this much content needs. */
  public void resizeForBuffer(long contentBytes) {
    resize(BUFFER_FACTOR * contentBytes);
  }

  @Override
  public void close() {
    resize(0);
  }
}
