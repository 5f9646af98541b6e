// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Keeps a socket with many pipelined requests from holding its event loop: after a few
 * milliseconds, or after a few requests if others wait already, the rest of its work waits among
 * the {@link BusySockets}. Confined to that loop.
 */
public final class SocketPacer {
  private static final int REQUESTS_PER_CLOCK_READING = 4;

  private final BusySockets busy;
  private final Deque<Runnable> waiting = new ArrayDeque<>(0);
  private boolean queued;
  private boolean suspended;
  private int requests;
  private boolean timed;
  private long endNanos;

  SocketPacer(BusySockets busy) {
    this.busy = busy;
  }

  /** Whether a request may start now; if not, it belongs into {@link #inNextTurn}. */
  public boolean mayStart() {
    return waiting.isEmpty() && (++requests < REQUESTS_PER_CLOCK_READING || mayGoOn());
  }

  /** The same for a step that is worth a reading of the clock. */
  public boolean mayGoOn() {
    requests = 0;
    if (suspended) {
      return false;
    }
    if (timed) {
      return waiting.isEmpty() && busy.isBefore(endNanos);
    }
    timed = busy.isEmpty();
    endNanos = busy.endOfTurn();
    return timed;
  }

  /** Called when the loop turns to other sockets, so a few requests at a time read no clock. */
  public void endOfReading() {
    requests = 0;
    timed = false;
  }

  /** Runs work in a later turn, after that which waits already. */
  public void inNextTurn(Runnable work) {
    waiting.add(work);
    queueUp();
  }

  /** The same before that which waits already. */
  public void firstInNextTurn(Runnable work) {
    waiting.addFirst(work);
    queueUp();
  }

  /** Gives the socket no turn until {@link #resume}. */
  public void suspend() {
    suspended = true;
  }

  public boolean isSuspended() {
    return suspended;
  }

  public void resume() {
    suspended = false;
    queueUp();
  }

  private void queueUp() {
    if (!queued && !suspended && !waiting.isEmpty()) {
      queued = true;
      busy.add(this);
    }
  }

  void takeTurn(long end) {
    timed = true;
    endNanos = end;
    try {
      for (boolean inTime = true; inTime && !suspended; ) {
        waiting.remove().run();
        inTime = !waiting.isEmpty() && busy.isBefore(end);
      }
    } finally {
      endOfReading();
      queued = false;
      queueUp();
    }
  }
}
