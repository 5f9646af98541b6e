// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Bounds the work of the profiler's filter, which is tested at the end of every request, also on
 * event loops. Thread-safe.
 */
public final class FilterBudget implements Operation {
  /** Some tens of milliseconds at most; a pattern may look at 250,000 characters. */
  private static final int MAX_CHECKS = 64;

  private static final ThreadLocal<int[]> CHECKS = ThreadLocal.withInitial(() -> new int[1]);

  private final WorkMeter meter = new WorkMeter(this);

  private FilterBudget() {}

  /** Parses a filter. That, and each test, throws a {@link TapdbException} if it takes long. */
  public static Predicate<Doc> bounded(Function<Operation, Predicate<Doc>> parser) {
    CHECKS.remove();
    Predicate<Doc> filter = parser.apply(new FilterBudget());
    return record -> {
      CHECKS.get()[0] = 0;
      return filter.test(record);
    };
  }

  @Override
  public void checkForInterrupt() {
    if (++CHECKS.get()[0] > MAX_CHECKS) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "the filter of the profiler may take only some milliseconds");
    }
  }

  @Override
  public WorkMeter meter() {
    return meter;
  }
}
