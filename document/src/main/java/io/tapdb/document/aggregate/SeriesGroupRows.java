// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.Variables;
import java.util.Arrays;

/**
 * Runs {@code $group} over the batches of a time series collection. The key is computed once for
 * consecutive rows that must share it, and accumulators of plain fields read columns. If no group
 * spans two series, each series is grouped and emitted before the next is read.
 */
final class SeriesGroupRows extends GroupRows {
  private final SeriesGroup stage;
  private final SeriesBatches input;
  private final boolean readsColumns;
  private final Variables variables;

  /**
   * The cached group of all rows with {@link #meta} and a time from {@link #since} to {@link
   * #until}, inclusive; -1 if none is cached.
   */
  private int current = -1;

  private Value meta;
  private long since;
  private long until;

  SeriesGroupRows(SeriesGroup stage, SeriesBatches input, StageContext context) {
    super(stage.group(), input, context);
    this.stage = stage;
    this.input = input;
    this.readsColumns =
        stage.group().fields().accumulators().stream()
            .map(Accumulator::expression)
            .allMatch(SeriesGroupRows::isColumn);
    this.variables = new Variables(context.operation());
  }

  /** Such an operand cannot fail, and takes no more memory than the batch has paid for. */
  private static boolean isColumn(Expression operand) {
    return operand != null
        && (operand.constant() == null
            ? operand.topField() != null
            : operand.constant().isNumber());
  }

  /** Groups the next series, or else all input; returns whether further groups may follow. */
  @Override
  boolean consume() {
    boolean oneSeriesAtATime = stage.demand().groupsWithinSeries();
    SeriesBatches.Measurements batch = input.nextBatch(/* sameSeries= */ false);
    boolean found = batch != null;
    for (; batch != null; batch = input.nextBatch(/* sameSeries= */ oneSeriesAtATime)) {
      addAll(batch);
    }
    current = -1;
    meta = null;
    return found && oneSeriesAtATime;
  }

  private void addAll(SeriesBatches.Measurements batch) {
    if (current >= 0 && !meta.sameBytes(batch.meta())) {
      current = -1;
    }
    GroupOperands operands = null;
    int[] groups = new int[batch.size()];
    int row = 0;
    while (row < batch.size()) {
      step();
      if (current < 0 || isFull() || !isInCurrentRange(batch.time(row))) {
        lookUpGroupAndAdd(batch, row++);
      } else if (readsColumns && batch.size() > 1) {
        int from = row++;
        while (row < batch.size() && isInCurrentRange(batch.time(row))) {
          row++;
        }
        if (operands == null) {
          operands = new GroupOperands(stage.group().fields().accumulators(), batch, variables);
        }
        Arrays.fill(groups, from, row, current);
        addAll(groups, operands, from, row);
      } else {
        addTo(current, counted(batch.document(row++)));
      }
    }
  }

  private boolean isInCurrentRange(long time) {
    return time >= since && time <= until;
  }

  /**
   * Adds a row by computing its key. Caches its group if the key is known to stay the same for a
   * range of times, such as the hour of a {@code $dateTrunc}.
   */
  private void lookUpGroupAndAdd(SeriesBatches.Measurements batch, int row) {
    int group = add(counted(batch.document(row)));
    boolean isKeyRangeKnown = stage.timeSteps() != null;
    if (isKeyRangeKnown) {
      current = group;
      meta = batch.meta();
      since = batch.time(row);
      until = stage.timeSteps().sameUntil(since);
    }
  }
}
