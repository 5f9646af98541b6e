// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.transaction;

import io.tapdb.harness.load.BusyClients;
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
  /** The share of an interval that is waited before it, until the other kind of work has ended. */
  private static final double CHANGE = 0.2;

  private static final double LONGEST_CHANGE_SECONDS = 0.3;

  /** The first changes of the work make the JIT compiler discard code, so they must not count. */
  private static final int WARM_UP_TURNS = 4;

  /**
   * What the first kind of work takes, as a ratio of what the second takes.
   *
   * @param processor CPU time for each operation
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

  /**
   * Does both kinds of work at the same time, each with that many clients and in processes of its
   * own. Whatever slows the machine down then affects both alike, so small differences show.
   *
   * @return the first work's CPU time for an operation, divided by the second work's
   */
  public PairedRatio compareAtOnce(int clients, Work first, Work second) {
    PairedRatio ratio = new PairedRatio();
    try (BusyClients one = new BusyClients(clients, first::run);
        BusyClients other = new BusyClients(clients, second::run)) {
      one.runFor(2 * warmUp);
      for (int pair = 0; pair < pairs; pair++) {
        Count oneBefore = Count.of(one, first);
        Count otherBefore = Count.of(other, second);
        one.runFor(2 * seconds);
        ratio.add(
            Count.of(one, first).costSince(oneBefore),
            Count.of(other, second).costSince(otherBefore));
      }
    }
    return ratio;
  }

  /** Operations and CPU time so far. */
  private record Count(long operations, Duration processor) {
    static Count of(BusyClients busy, Work work) {
      return new Count(busy.done(), work.cpuTime());
    }

    double costSince(Count before) {
      return (double) processor.minus(before.processor).toNanos()
          / (operations - before.operations);
    }
  }

  private static Cost measure(
      BusyClients busy, AtomicReference<Work> present, Work work, double seconds) {
    work.begin();
    present.set(work);
    busy.runFor(Math.min(LONGEST_CHANGE_SECONDS, CHANGE * seconds));
    Count before = Count.of(busy, work);
    long from = System.nanoTime();
    busy.runFor(seconds);
    double nanos = (double) (System.nanoTime() - from);
    Count after = Count.of(busy, work);
    work.end();
    return new Cost(after.costSince(before), nanos / (after.operations() - before.operations()));
  }
}
