// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps a socket with many pipelined requests from holding its event loop: after a few milliseconds
 * the rest of its work waits until the loop has served the other sockets. Confined to that loop.
 */
public final class Turns {
  private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(4);
  private static final int REQUESTS_PER_CLOCK_READING = 4;

  private final Channel channel;
  private final LongSupplier nanos;
  private final Queue<Runnable> waiting = new ArrayDeque<>(0);
  private boolean scheduled;
  private int requests;
  private boolean timed;
  private long begunNanos;

  Turns(Channel channel, LongSupplier nanos) {
    this.channel = channel;
    this.nanos = nanos;
  }

  /** Whether a request may start now; if not, it belongs into {@link #inNextTurn}. */
  public boolean mayStart() {
    return waiting.isEmpty() && (++requests < REQUESTS_PER_CLOCK_READING || mayGoOn());
  }

  /** The same for a step that is worth a reading of the clock. */
  public boolean mayGoOn() {
    requests = 0;
    long now = nanos.getAsLong();
    if (!timed) {
      timed = true;
      begunNanos = now;
    }
    return waiting.isEmpty() && now - begunNanos < TURN_NANOS;
  }

  /** Called when the loop turns to other sockets, so a few requests at a time read no clock. */
  public void endOfReading() {
    requests = 0;
    timed = false;
  }

  /** Runs work in a later turn, after that which waits already. */
  public void inNextTurn(Runnable work) {
    waiting.add(work);
    schedule();
  }

  private void schedule() {
    if (!scheduled && !waiting.isEmpty()) {
      scheduled = true;
      // the loop would run a plain task before it looks at its sockets again
      var unused = channel.eventLoop().schedule(this::takeTurn, 0, TimeUnit.NANOSECONDS);
    }
  }

  private void takeTurn() {
    timed = true;
    begunNanos = nanos.getAsLong();
    try {
      do {
        waiting.remove().run();
      } while (!waiting.isEmpty() && nanos.getAsLong() - begunNanos < TURN_NANOS);
    } finally {
      endOfReading();
      scheduled = false;
      schedule();
    }
  }
}
