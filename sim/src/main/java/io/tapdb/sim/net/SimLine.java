// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.net;

import io.tapdb.replica.peer.Line;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One direction between two places, while it has a rate. Data cross it in their order. What is
 * urgent has a connection of its own, and waits only in the queue of the router.
 */
final class SimLine {
  private static final long MICROS_PER_SECOND = 1_000_000;
  private static final long STEP_MICROS = 200_000;
  private static final long MEMORY_MICROS = 5 * MICROS_PER_SECOND;

  /**
   * A message of a call or a stream.
   *
   * @param isWanted false once its connection has ended
   * @param moving runs now and then while it crosses the line or waits for that
   * @param crossed runs once, also if it is not wanted
   */
  record Transfer(int bytes, BooleanSupplier isWanted, Runnable moving, Runnable crossed) {}

  private final SimNetwork network;
  private final Deque<Transfer> waiting = new ArrayDeque<>();
  private long bytesPerSecond;
  private long queueMicros;
  private long crossedOfFirst;
  private long busySince;
  private long carried;
  private boolean isStepping;

  SimLine(SimNetwork network) {
    this.network = network;
  }

  /** Sets the rate, 0 for none, and the longest wait in the router. */
  void limit(long rate, long queue) {
    bytesPerSecond = rate;
    queueMicros = queue;
    while (rate == 0 && !waiting.isEmpty()) {
      finishFirst();
    }
  }

  /** What an urgent message waits. */
  long queueMicros() {
    if (bytesPerSecond == 0 || waiting.isEmpty()) {
      return 0;
    }
    long bytes = waiting.stream().mapToLong(Transfer::bytes).sum() - crossedOfFirst;
    return Math.min(queueMicros, bytes * MICROS_PER_SECOND / bytesPerSecond);
  }

  void carry(Transfer transfer) {
    if (bytesPerSecond == 0) {
      transfer.crossed().run();
      return;
    }
    waiting.add(transfer);
    if (!isStepping) {
      busySince = network.timeline().now();
      step();
    }
  }

  private void step() {
    while (!waiting.isEmpty()
        && (crossedOfFirst >= waiting.element().bytes()
            || !waiting.element().isWanted().getAsBoolean())) {
      finishFirst();
    }
    isStepping = !waiting.isEmpty();
    if (isStepping) {
      long most = Math.max(1, bytesPerSecond * STEP_MICROS / MICROS_PER_SECOND);
      long bytes = Math.min(most, waiting.element().bytes() - crossedOfFirst);
      crossedOfFirst += bytes;
      carried += bytes;
      waiting.forEach(each -> each.moving().run());
      network.after(bytes * MICROS_PER_SECOND / bytesPerSecond, this::step);
    }
  }

  private void finishFirst() {
    crossedOfFirst = 0;
    waiting.remove().crossed().run();
  }

  /** What its receiver would measure; empty without a rate. */
  Optional<Line> measured() {
    long micros = waiting.isEmpty() ? 0 : network.timeline().now() - busySince;
    double busy = Math.min(1, (double) micros / MEMORY_MICROS);
    return bytesPerSecond == 0
        ? Optional.empty()
        : Optional.of(new Line(0, Math.round(busy * bytesPerSecond), busy, carried, 0, 0));
  }
}
