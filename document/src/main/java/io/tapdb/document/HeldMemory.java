// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

/**
 * What a stage holds from row to row, as a part of its operation's {@link Reservation}. The free
 * first step is small, since a pipeline may have a thousand such stages. Belongs to one thread.
 */
public final class HeldMemory implements AutoCloseable {
  private static final int STEP_BYTES = 64 << 10;

  private final Operation operation;
  private final String purpose;
  private Reservation reservation = Reservation.UNCOUNTED;
  private long taken;

  /**
   * Holds nothing yet.
   *
   * @param purpose completes "not enough memory for"
   */
  public HeldMemory(Operation operation, String purpose) {
    this.operation = operation;
    this.purpose = purpose;
  }

  /**
   * Sets the size.
   *
   * @throws TapdbException if it grows and that much is not free
   */
  public void resize(long bytes) {
    if (!tryResize(bytes)) {
      long more = wholeSteps(bytes) - taken;
      reservation.grow(more, purpose);
      taken += more;
    }
  }

  /** Sets the size if that much is free. */
  public boolean tryResize(long bytes) {
    long wanted = wholeSteps(bytes);
    if (wanted == taken) {
      return true;
    }
    if (reservation != operation.memory()) {
      // a cursor has passed to its next request
      close();
      reservation = operation.memory();
    }
    if (wanted < taken) {
      reservation.shrink(taken - wanted);
    } else if (!reservation.tryGrow(wanted - taken)) {
      return false;
    }
    taken = wanted;
    return true;
  }

  private static long wholeSteps(long bytes) {
    return bytes - bytes % STEP_BYTES;
  }

  @Override
  public void close() {
    reservation.shrink(taken);
    taken = 0;
  }
}
