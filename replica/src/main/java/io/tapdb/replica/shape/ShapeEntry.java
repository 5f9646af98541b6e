// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.shape;

import io.tapdb.document.CostlySearch;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The statistics of one {@link ShapeKey}. They begin as one tally under the entry's lock. Once the
 * entry is busy, each thread counts in a stripe that it shares with no other. The first execution
 * of each second takes the lock all the same: it leaves its plan as a sample, and moves the {@link
 * Timeline} on. Thread-safe.
 */
public final class ShapeEntry {
  private static final int STRIPES = 64;
  private static final int BUSY_FROM = 256;

  /** An entry with its places in the store, without its key and tallies. */
  private static final int BYTES = 320;

  private static final int STRIPES_BYTES = 32 + 4 * STRIPES;
  private static final String SEARCH = "SEARCH";
  private static final int MAX_PLAN_CHARS = 300;
  private static final long NANOS_PER_SECOND = 1_000_000_000;
  private static final double HALF_LIFE_NANOS = 6 * 3600 * 1e9;

  /**
   * What an entry had at one moment.
   *
   * @param searches they have values, which no client may see
   * @param plan the summary of the plan of a recent execution; empty if none had a plan
   */
  public record Snapshot(
      ShapeKey key,
      Tally tally,
      long firstNanos,
      List<CostlySearch> searches,
      String plan,
      Timeline timeline) {

    /** The figures of the executions within a window. */
    public ShapeTotals within(TimeWindow window, long nowNanos) {
      return timeline.within(
          window, TimeWindow.minuteOf(nowNanos), tally.sinceMark(timeline.closed()));
    }
  }

  private final boolean writes;
  private final long firstNanos;

  /** Null once it is dropped. */
  private volatile ShapeKey key;

  private volatile AtomicReferenceArray<Tally> stripes;
  private volatile long nextSampleNanos;
  private Tally shared;
  private Timeline timeline;
  private String plan = "";
  private List<CostlySearch> searches = List.of();
  private long bytes;

  ShapeEntry(ShapeKey key, Execution first) {
    this.key = key;
    this.writes = first.writes;
    this.firstNanos = first.endNanos;
    this.nextSampleNanos = first.endNanos;
    this.shared = new Tally(writes);
    this.timeline = Timeline.from(TimeWindow.minuteOf(first.endNanos));
  }

  /** Whether an execution that is about to be counted has to bring its plan. */
  boolean wantsSample(Execution done) {
    return done.endNanos - nextSampleNanos >= 0;
  }

  boolean isDropped() {
    return key == null;
  }

  /** Counts an execution, and returns by how many bytes the entry has grown. */
  long add(Execution done) {
    AtomicReferenceArray<Tally> all = stripes;
    Tally own = all == null ? null : all.get(done.stripe & (STRIPES - 1));
    if (own != null && done.searches.isEmpty() && !wantsSample(done)) {
      if (own.tryClaim()) {
        own.add(done);
        own.release();
        return 0;
      }
      // like a LongAdder, the thread moves away from the one that it has met
      done.stripe++;
    }
    return addShared(done);
  }

  private synchronized long addShared(Execution done) {
    if (isDropped()) {
      return 0;
    }
    long before = bytes;
    if (shared.count() == 0) {
      bytes += BYTES + key.document().length() + Tally.bytes(writes);
    }
    if (wantsSample(done)) {
      sample(done);
    }
    shared.add(done);
    if (done.searches.isEmpty()) {
      addStripe(done.stripe & (STRIPES - 1));
    } else {
      bytes -= CostlySearch.bytes(searches);
      done.searches.forEach(search -> searches = search.addedTo(searches));
      bytes += CostlySearch.bytes(searches);
    }
    return bytes - before;
  }

  private void sample(Execution done) {
    bytes -= timeline.bytes() + plan.length();
    long minute = TimeWindow.minuteOf(done.endNanos);
    if (minute > timeline.openMinute()) {
      timeline = timeline.next(sum(true).sinceMark(timeline.closed()), minute);
    }
    if (!done.plan.isEmpty()) {
      plan = shown(done.plan);
    }
    bytes += timeline.bytes() + plan.length();
    nextSampleNanos = (Math.floorDiv(done.endNanos, NANOS_PER_SECOND) + 1) * NANOS_PER_SECOND;
  }

  /** A search names its index as the request does, whether or not that exists: that is a value. */
  private static String shown(String plan) {
    if (plan.startsWith(SEARCH)) {
      return SEARCH;
    }
    return plan.length() <= MAX_PLAN_CHARS ? plan : plan.substring(0, MAX_PLAN_CHARS) + "...";
  }

  private void addStripe(int stripe) {
    if (stripes == null && shared.count() >= BUSY_FROM) {
      stripes = new AtomicReferenceArray<>(STRIPES);
      bytes += STRIPES_BYTES;
    }
    if (stripes != null && stripes.get(stripe) == null) {
      stripes.set(stripe, new Tally(writes));
      bytes += Tally.bytes(writes);
    }
  }

  /** Null if it is dropped, or its first execution is still being counted. */
  synchronized Snapshot snapshot() {
    if (isDropped() || shared.count() == 0) {
      return null;
    }
    return new Snapshot(key, sum(false), firstNanos, searches, plan, timeline);
  }

  /** Adds up its tallies, and may {@link Tally#mark} each at the moment at which it is read. */
  private Tally sum(boolean marks) {
    Tally sum = new Tally(writes);
    sum.add(shared);
    if (marks) {
      shared.mark();
    }
    for (int i = 0; stripes != null && i < STRIPES; i++) {
      Tally stripe = stripes.get(i);
      if (stripe != null) {
        while (!stripe.tryClaim()) {
          // its thread waits for nothing, and is done in nanoseconds
        }
        sum.add(stripe);
        if (marks) {
          stripe.mark();
        }
        stripe.release();
      }
    }
    return sum;
  }

  /** How much it is worth keeping: its work and executions, halved for each six hours of rest. */
  synchronized double worth(long nowNanos) {
    if (shared.count() == 0) {
      return Double.MAX_VALUE;
    }
    double cost = (double) shared.work() + shared.count();
    long idle = nowNanos - shared.latestNanos();
    for (int i = 0; stripes != null && i < STRIPES; i++) {
      // unclaimed, since a figure that is a little old does no harm
      Tally stripe = stripes.get(i);
      if (stripe != null && stripe.count() > 0) {
        cost += (double) stripe.work() + stripe.count();
        idle = Math.min(idle, nowNanos - stripe.latestNanos());
      }
    }
    return cost * Math.pow(0.5, Math.max(0, idle) / HALF_LIFE_NANOS);
  }

  ShapeKey key() {
    return key;
  }

  /** Lets go of its memory, since fingerprints may still lead to it; returns how much that was. */
  synchronized long drop() {
    key = null;
    stripes = null;
    shared = null;
    timeline = null;
    plan = "";
    searches = List.of();
    return bytes;
  }
}
