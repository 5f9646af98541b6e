// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.transaction;

import io.tapdb.perf.load.BusyClients;
import io.tapdb.perf.load.PairedRatio;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/**
 * How to compare two kinds of work.
 *
 * @param warmUp seconds of each before the first interval that counts
 * @param pairs number of pairs of intervals
 * @param seconds length of an interval
 */
public record Turns(double warmUp, int pairs, double seconds) {
  /** Time until operations of the other kind have ended. */
  private static final double CHANGE_SECONDS = 0.3;

  /** The first changes of the work make the JIT compiler discard code, so they must not count. */
  private static final int WARM_UP_TURNS = 4;

  /**
   * What the first kind of work takes, as a ratio of what the second takes.
   *
   * @param processor processor time for each operation
   * @param clock time for each operation
   */
  public record Outcome(PairedRatio processor, PairedRatio clock) {}

  /** The cost of one operation. */
  private record Cost(double processor, double clock) {}

  /** Lets clients do both kinds of work in turns. */
  public Outcome compare(int clients, Work first, Work second) {
    AtomicReference<Work> present = new AtomicReference<>(first);
    Outcome outcome = new Outcome(new PairedRatio(), new PairedRatio());
    try (BusyClients busy = new BusyClients(clients, () -> present.get().run())) {
      for (int turn = 0; turn < WARM_UP_TURNS; turn++) {
        Cost unused = measure(busy, present, first, warmUp / WARM_UP_TURNS);
        unused = measure(busy, present, second, warmUp / WARM_UP_TURNS);
      }
      for (int pair = 0; pair < pairs; pair++) {
        // alternating order, because the load may slow down or speed up continuously
        boolean inOrder = pair % 2 == 0;
        Cost one = measure(busy, present, inOrder ? first : second, seconds);
        Cost other = measure(busy, present, inOrder ? second : first, seconds);
        Cost cost = inOrder ? one : other;
        Cost comparedWith = inOrder ? other : one;
        outcome.processor().add(cost.processor(), comparedWith.processor());
        outcome.clock().add(cost.clock(), comparedWith.clock());
      }
    }
    return outcome;
  }

  private static Cost measure(
      BusyClients busy, AtomicReference<Work> present, Work work, double seconds) {
    work.begin();
    present.set(work);
    busy.runFor(CHANGE_SECONDS);
    Duration before = work.processorTime();
    long done = busy.done();
    long from = System.nanoTime();
    busy.runFor(seconds);
    double operations = busy.done() - done;
    double clock = (System.nanoTime() - from) / operations;
    double processor = work.processorTime().minus(before).toNanos() / operations;
    work.end();
    return new Cost(processor, clock);
  }
}
