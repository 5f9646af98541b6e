// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.batch.BatchWork;
import io.tapdb.document.batch.Distinct;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.batch.VectorOrder;
import io.tapdb.document.bson.Value;

/** Runs a {@link ValueMatcher} on a vector: numbers and dates in a loop, others once for each. */
final class VectorTest {
  private VectorTest() {}

  /** Whether the test accepts the value of each row, at the end of that walk. */
  static boolean[] accepted(ValueVector values, ValueMatcher test, PathWalk walk, BatchWork work) {
    int outcomes = test.outcomes();
    if (outcomes == 0 || !ValueVector.isInline(test.argument().type())) {
      return byDistinct(values, test, walk, work);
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
      boolean[] ofRest = byDistinct(values.select(rest), test, walk, work);
      for (int i = 0; i < rest.length; i++) {
        accepted[rest[i]] = ofRest[i];
      }
    }
    return accepted;
  }

  private static boolean[] byDistinct(
      ValueVector values, ValueMatcher test, PathWalk walk, BatchWork work) {
    Distinct distinct = Distinct.of(values.size(), values);
    boolean[] byNumber = new boolean[distinct.count()];
    for (int number = 0; number < byNumber.length; number++) {
      Value value = values.value(distinct.firstRows()[number]);
      work.meter().pass(value.length());
      byNumber[number] = walk.atEnd(value, test, null);
    }
    boolean[] accepted = new boolean[values.size()];
    int[] numbers = distinct.numbers();
    for (int row = 0; row < accepted.length; row++) {
      accepted[row] = byNumber[numbers[row]];
    }
    return accepted;
  }
}
