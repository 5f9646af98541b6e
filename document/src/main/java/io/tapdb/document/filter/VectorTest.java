// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.BatchWork;
import io.tapdb.document.batch.Distinct;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.batch.VectorOrder;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;

/** Runs a {@link ValueMatcher} on a batch: numbers and dates in a loop, others once for each. */
final class VectorTest {
  /** Bounds the passes that look for the first array on a path. */
  private static final int MAX_PARTS_BEFORE_ARRAY = 8;

  private final ValueMatcher test;
  private final BatchWork work;

  /** Counts on the batch's own meter, since threads that share one slow each other down. */
  private final PathWalk walk;

  private VectorTest(FieldPath path, ValueMatcher test, BatchWork work) {
    this.test = test;
    this.work = work;
    this.walk = new PathWalk(path, work.meter());
  }

  /**
   * Whether the test accepts a value at the path, for each row. A path through arrays is walked
   * from the vector of the first of them, so no row becomes a document.
   */
  static boolean[] accepted(Batch batch, FieldPath path, ValueMatcher test) {
    VectorTest run = new VectorTest(path, test, batch.work());
    ValueVector values = batch.values(path);
    if (values != null) {
      return run.atEnd(values, path.size() - 1);
    }
    // a top-level field always has a vector
    int parts = Math.min(path.size(), MAX_PARTS_BEFORE_ARRAY + 1);
    while (values == null) {
      values = batch.values(path.prefix(--parts));
    }
    return run.byDistinct(values, parts - 1);
  }

  private boolean[] atEnd(ValueVector values, int part) {
    int outcomes = test.outcomes();
    if (outcomes == 0 || !ValueVector.isInline(test.argument().type())) {
      return byDistinct(values, part);
    }
    byte[] orders =
        VectorOrder.compare(values, ValueVector.constant(test.argument(), values.size()));
    boolean[] accepted = new boolean[orders.length];
    int seen = 0;
    for (int row = 0; row < orders.length; row++) {
      accepted[row] = (orders[row] & outcomes) != 0;
      seen |= orders[row];
    }
    if ((seen & VectorOrder.UNDECIDED) != 0) {
      int[] rest = Selections.where(orders.length, row -> orders[row] == VectorOrder.UNDECIDED);
      boolean[] ofRest = byDistinct(values.select(rest), part);
      for (int i = 0; i < rest.length; i++) {
        accepted[rest[i]] = ofRest[i];
      }
    }
    return accepted;
  }

  /** For the values at that part of the path. */
  private boolean[] byDistinct(ValueVector values, int part) {
    Distinct distinct = Distinct.of(values.size(), values);
    boolean[] byNumber = new boolean[distinct.count()];
    for (int number = 0; number < byNumber.length; number++) {
      Value value = values.value(distinct.firstRows()[number]);
      work.meter().pass(value.length());
      byNumber[number] = walk.from(value, part, test, null);
    }
    boolean[] accepted = new boolean[values.size()];
    int[] numbers = distinct.numbers();
    for (int row = 0; row < accepted.length; row++) {
      accepted[row] = byNumber[numbers[row]];
    }
    return accepted;
  }
}
