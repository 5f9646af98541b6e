// SPDX-License-Identifier: Apache-2.0
package io.tapdb.flowcontrol;

/**
 * The available tickets at one moment; immutable.
 *
 * @param tickets how many; fractions add up, a negative number is a debt
 * @param atNanos the time of this state
 */
public record TicketPool(double tickets, long atNanos) {
  /** The largest burst after an idle time; several times what is added between two refills. */
  private static final double BURST_SECONDS = 0.05;

  private static final double NANOS = 1e9;

  /** The pool at that time: refilled at the rate since the last state. */
  public TicketPool refilled(double perSecond, long nowNanos) {
    long elapsed = nowNanos - atNanos;
    if (elapsed <= 0) {
      return this;
    }
    double max = Math.max(1, perSecond * BURST_SECONDS);
    // This also caps tickets that were saved at a higher rate, so that a lower one applies at once.
    return new TicketPool(Math.min(tickets + perSecond * elapsed / NANOS, max), nowNanos);
  }

  /** The pool with exactly that many tickets, as MongoDB sets it once a second. */
  public TicketPool set(double newTickets, long nowNanos) {
    return new TicketPool(newTickets, nowNanos);
  }

  public boolean hasTicket() {
    return tickets >= 1;
  }

  /** The pool with one ticket less; there must be one. */
  public TicketPool taken() {
    return taken(1);
  }

  /**
   * The pool without the tickets of a write. There must be one; the rest becomes a debt, so that a
   * large write is admitted as soon as a small one would be and later writes pay for it.
   */
  public TicketPool taken(long cost) {
    if (!hasTicket()) {
      throw new IllegalStateException("no ticket left of " + tickets);
    }
    return charged(cost);
  }

  /** The pool less the cost of a write, even if that makes a debt. */
  public TicketPool charged(long cost) {
    return new TicketPool(tickets - cost, atNanos);
  }
}
