// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The sockets of one event loop that wait for their turn ({@link SocketPacer}). Together they get
 * the time of one turn in each round of the loop, so a single request waits no longer behind a
 * thousand of them than behind one. Confined to that loop.
 */
final class BusySockets {
  static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

  private final EventLoop loop;
  private final LongSupplier nanos;
  private final Queue<SocketPacer> waiting = new ArrayDeque<>();
  private boolean scheduled;

  BusySockets(EventLoop loop, LongSupplier nanos) {
    this.loop = loop;
    this.nanos = nanos;
  }

  /** The end of a turn that begins now. */
  long endOfTurn() {
    return nanos.getAsLong() + TURN_NANOS;
  }

  boolean isBefore(long end) {
    return nanos.getAsLong() - end < 0;
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  void add(SocketPacer socket) {
    waiting.add(socket);
    schedule();
  }

  private void schedule() {
    if (!scheduled && !waiting.isEmpty()) {
      scheduled = true;
      // the loop would run a plain task before it looks at its sockets again
      var unused = loop.schedule(this::serve, 0, TimeUnit.NANOSECONDS);
    }
  }

  private void serve() {
    long end = endOfTurn();
    try {
      do {
        waiting.remove().takeTurn(end);
      } while (!waiting.isEmpty() && isBefore(end));
    } finally {
      scheduled = false;
      schedule();
    }
  }
}
