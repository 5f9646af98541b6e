// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.shape;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import org.bson.types.Decimal128;

/**
 * The sums over some executions of a shape, in one array so that they take few cache lines. It is
 * not thread-safe by itself: threads that share one take turns by {@link #tryClaim}.
 */
public final class Tally {
  /** A figure of which the sum, the extremes and the sum of squares are kept. */
  public enum Metric {
    MICROS(0, "totalExecMicros"),
    FIRST_MICROS(1, "firstResponseExecMicros"),
    RETURNED(2, "docsReturned"),
    KEYS(3, "keysExamined"),
    DOCUMENTS(4, "docsExamined"),
    WORKING_MILLIS(5, "workingTimeMillis"),
    PLANNING(6, "planningExamined"),
    MATCHED(7, "nMatched"),
    UPSERTED(8, "nUpserted"),
    MODIFIED(9, "nModified"),
    DELETED(10, "nDeleted"),
    INSERTED(11, "nInserted"),
    STATEMENTS(12, "nUpdateOps");

    private final int at;
    private final String field;

    Metric(int place, String field) {
      this.at = FIRST_METRIC + WIDTH * place;
      this.field = field;
    }
  }

  private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(long[].class);
  private static final long NANOS_PER_MICRO = 1000;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private static final int CLAIMED = 0;
  private static final int COUNT = 1;
  private static final int LAST_MICROS = 2;
  private static final int LATEST_NANOS = 3;
  private static final int SORTED = 4;
  private static final int TRIED_PLANS = 5;
  private static final int CACHED_PLAN = 6;
  private static final int RECENT_MAX_MICROS = 7;
  private static final int FIRST_METRIC = 8;

  /** The slots of a metric after its sum. The squares are a double. */
  private static final int MAX = 1;

  private static final int MIN = 2;
  private static final int SQUARES = 3;
  private static final int WIDTH = 4;

  private static final List<Metric> OF_ALL = List.of(Metric.values()).subList(0, 7);
  private static final List<Metric> OF_WRITES = List.of(Metric.values()).subList(7, 13);

  /** Unused slots at the end, which keep the tallies of two threads off one cache line. */
  private static final int PADDING = 8;

  private final long[] slots;
  private final boolean writes;

  Tally(boolean writes) {
    this.writes = writes;
    this.slots = new long[length(writes)];
    metrics().forEach(metric -> slots[metric.at + MIN] = Long.MAX_VALUE);
  }

  private static int length(boolean writes) {
    return FIRST_METRIC + WIDTH * (OF_ALL.size() + (writes ? OF_WRITES.size() : 0)) + PADDING;
  }

  /** The memory of one. */
  static long bytes(boolean writes) {
    return 40 + (long) Long.BYTES * length(writes);
  }

  private List<Metric> metrics() {
    return writes ? List.of(Metric.values()) : OF_ALL;
  }

  /** Takes it for this thread until {@link #release}, unless another thread has it. */
  boolean tryClaim() {
    return SLOT.compareAndSet(slots, CLAIMED, 0L, 1L);
  }

  void release() {
    SLOT.setRelease(slots, CLAIMED, 0L);
  }

  void add(Execution done) {
    long micros = done.nanos / NANOS_PER_MICRO;
    slots[COUNT]++;
    slots[LAST_MICROS] = micros;
    slots[RECENT_MAX_MICROS] = Math.max(slots[RECENT_MAX_MICROS], micros);
    slots[LATEST_NANOS] = done.endNanos;
    slots[SORTED] += done.sorted ? 1 : 0;
    slots[TRIED_PLANS] += done.triedPlans ? 1 : 0;
    slots[CACHED_PLAN] += done.cachedPlan ? 1 : 0;
    add(Metric.MICROS, micros);
    add(Metric.FIRST_MICROS, done.firstResponseNanos / NANOS_PER_MICRO);
    add(Metric.RETURNED, done.returned);
    add(Metric.KEYS, done.keys);
    add(Metric.DOCUMENTS, done.documents);
    add(Metric.WORKING_MILLIS, done.workingNanos / NANOS_PER_MILLI);
    add(Metric.PLANNING, done.planning);
    if (writes) {
      add(Metric.MATCHED, done.matched);
      add(Metric.UPSERTED, done.upserted);
      add(Metric.MODIFIED, done.modified);
      add(Metric.DELETED, done.deleted);
      add(Metric.INSERTED, done.inserted);
      add(Metric.STATEMENTS, done.statements);
    }
  }

  private void add(Metric metric, long value) {
    add(metric.at, value, value, value, (double) value * value);
  }

  private void add(int at, long sum, long max, long min, double squares) {
    slots[at] += sum;
    slots[at + MAX] = Math.max(slots[at + MAX], max);
    slots[at + MIN] = Math.min(slots[at + MIN], min);
    slots[at + SQUARES] = Double.doubleToRawLongBits(squares(at) + squares);
  }

  private double squares(int at) {
    return Double.longBitsToDouble(slots[at + SQUARES]);
  }

  /** Adds the executions of another tally of the same shape. */
  void add(Tally other) {
    if (other.count() > 0 && (count() == 0 || other.latestNanos() - latestNanos() >= 0)) {
      slots[LAST_MICROS] = other.slots[LAST_MICROS];
      slots[LATEST_NANOS] = other.latestNanos();
    }
    slots[RECENT_MAX_MICROS] = Math.max(slots[RECENT_MAX_MICROS], other.slots[RECENT_MAX_MICROS]);
    for (int at : new int[] {COUNT, SORTED, TRIED_PLANS, CACHED_PLAN}) {
      slots[at] += other.slots[at];
    }
    for (Metric metric : metrics()) {
      int at = metric.at;
      add(at, other.slots[at], other.slots[at + MAX], other.slots[at + MIN], other.squares(at));
    }
  }

  public long count() {
    return slots[COUNT];
  }

  public long sum(Metric metric) {
    return slots[metric.at];
  }

  public long max(Metric metric) {
    return slots[metric.at + MAX];
  }

  /** Its main figures. */
  public ShapeTotals totals() {
    return new ShapeTotals(
        count(),
        sum(Metric.MICROS),
        max(Metric.MICROS),
        sum(Metric.KEYS),
        sum(Metric.DOCUMENTS),
        sum(Metric.RETURNED));
  }

  /**
   * The figures of the executions since {@link #mark}.
   *
   * @param atMark its totals at that time
   */
  ShapeTotals sinceMark(ShapeTotals atMark) {
    return totals().without(atMark, slots[RECENT_MAX_MICROS]);
  }

  void mark() {
    slots[RECENT_MAX_MICROS] = 0;
  }

  /** The keys and documents that were examined. */
  public long work() {
    return sum(Metric.KEYS) + sum(Metric.DOCUMENTS);
  }

  /** When the last execution ended, by the node's monotonic clock. */
  public long latestNanos() {
    return slots[LATEST_NANOS];
  }

  /** Writes the {@code metrics} of {@code $queryStats}, without their timestamps. */
  public void write(DocWriter into) {
    into.put("lastExecutionMicros", slots[LAST_MICROS]).put("execCount", count());
    OF_ALL.forEach(metric -> write(metric, into));
    write("hasSortStage", slots[SORTED], into);
    write("fromMultiPlanner", slots[TRIED_PLANS], into);
    write("fromPlanCache", slots[CACHED_PLAN], into);
    if (writes) {
      into.open("writes");
      OF_WRITES.forEach(metric -> write(metric, into));
      into.close();
    }
  }

  private void write(Metric metric, DocWriter into) {
    BigDecimal squares = new BigDecimal(squares(metric.at), MathContext.DECIMAL128);
    into.open(metric.field)
        .put("sum", sum(metric))
        .put("max", max(metric))
        .put("min", slots[metric.at + MIN])
        .put("sumOfSquares", Value.of(new Decimal128(squares)))
        .close();
  }

  private void write(String flag, long set, DocWriter into) {
    into.open(flag).put("true", set).put("false", count() - set).close();
  }
}
