// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.engine.plan.RandomRecords;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.plan.Stage;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** Estimates from random documents how long plans are that no trial can run to their end. */
final class PlanSample {
  private static final int DOCUMENTS = 256;

  private PlanSample() {}

  /**
   * About how many keys each plan has, or documents if it scans the collection. All get 0 if there
   * is nothing to compare, or not one document can be drawn and judged.
   *
   * @param work the most documents and keys to look at
   */
  static double[] keysOf(List<Candidate> plans, long work, ScanContext lender) {
    double[] keys = new double[plans.size()];
    if (plans.size() == 1 || lender.collection().isTimeSeries()) {
      return keys;
    }
    long records = lender.records();
    ScanContext context = lender.lend();
    context.after(
        work,
        () -> {
          throw new OutOfWork();
        });
    int drawn = 0;
    // the same data get the same plan
    try (Stage sample = new RandomRecords(DOCUMENTS, new SplittableRandom(records)).open(context);
        KeysInBounds inBounds = new KeysInBounds(context)) {
      Row row = new Row();
      for (; drawn < DOCUMENTS && sample.next(row); drawn++) {
        inBounds.turnTo(row.document);
        long[] own =
            plans.stream()
                .mapToLong(plan -> plan.isScan() ? 1 : inBounds.of(plan.rows()))
                .toArray();
        Arrays.setAll(keys, i -> keys[i] + own[i]);
      }
    } catch (OutOfWork stopped) {
      return times(keys, (double) records / Math.max(1, drawn));
    } finally {
      context.operation().tried(context.examined());
    }
    return times(keys, (double) records / Math.max(1, drawn));
  }

  private static double[] times(double[] keys, double weight) {
    return Arrays.stream(keys).map(each -> each * weight).toArray();
  }
}
