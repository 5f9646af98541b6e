// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.batch.VectorOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.function.IntPredicate;

/**
 * The comparison operators of expressions. They compare values of any types; unlike in filters and
 * sorts, a missing value is less than null.
 */
final class Comparisons {
  private Comparisons() {}

  static void register(OperatorRegistry registry) {
    registry.fixed(
        "$cmp",
        2,
        ComparingFunction.of(
            (operands, variables, collation) ->
                Value.of(Integer.signum(compare(operands[0], operands[1], collation)))));
    comparison(registry, "$eq", order -> order == 0);
    comparison(registry, "$ne", order -> order != 0);
    comparison(registry, "$gt", order -> order > 0);
    comparison(registry, "$gte", order -> order >= 0);
    comparison(registry, "$lt", order -> order < 0);
    comparison(registry, "$lte", order -> order <= 0);
  }

  private static void comparison(OperatorRegistry registry, String name, IntPredicate holds) {
    registry.fixed(
        name,
        2,
        new Kernel.Typed(
            ComparingFunction.of(
                (operands, variables, collation) ->
                    Value.of(holds.test(compare(operands[0], operands[1], collation)))),
            kernel(holds)));
  }

  private static Kernel kernel(IntPredicate holds) {
    int outcomes =
        (holds.test(-1) ? VectorOrder.LESS : 0)
            | (holds.test(0) ? VectorOrder.EQUAL : 0)
            | (holds.test(1) ? VectorOrder.GREATER : 0);
    return (operands, results, left) -> {
      byte[] orders = VectorOrder.compare(operands[0], operands[1]);
      for (int row = 0; row < left.length; row++) {
        results.set(row, BsonTypes.BOOLEAN, Integer.signum(orders[row] & outcomes));
        left[row] = orders[row] == VectorOrder.UNDECIDED;
      }
    };
  }

  static int compare(Value a, Value b, Collation collation) {
    if (a.isMissing() || b.isMissing()) {
      return Integer.compare(rank(a), rank(b));
    }
    return collation.compare(a, b);
  }

  private static int rank(Value value) {
    return BsonTypes.rank(value.isMissing() ? BsonTypes.UNDEFINED : value.type());
  }
}
