// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Bounds the work of the profiler's filter, which is tested at the end of every request, also on
 * event loops.
 */
public final class FilterBudget implements Operation {
  /** Some tens of milliseconds at most; a pattern may look at 250,000 characters. */
  private static final int MAX_CHECKS = 64;

  private final WorkMeter meter = new WorkMeter(this);
  private final Predicate<Doc> filter;
  private int checks;

  private FilterBudget(Function<Operation, Predicate<Doc>> parser) {
    this.filter = parser.apply(this);
  }

  /**
   * Parses a filter for any number of threads, each of which takes a copy with its own budget.
   * Parsing, and each test, throws a {@link TapdbException} if it takes long.
   */
  public static Predicate<Doc> bounded(Function<Operation, Predicate<Doc>> parser) {
    Queue<FilterBudget> idle = new ConcurrentLinkedQueue<>();
    idle.add(new FilterBudget(parser));
    return record -> {
      FilterBudget own = Objects.requireNonNullElseGet(idle.poll(), () -> new FilterBudget(parser));
      try {
        own.checks = 0;
        return own.filter.test(record);
      } finally {
        idle.add(own);
      }
    };
  }

  @Override
  public void checkForInterrupt() {
    if (++checks > MAX_CHECKS) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "the filter of the profiler may take only some milliseconds");
    }
  }

  @Override
  public WorkMeter meter() {
    return meter;
  }
}
