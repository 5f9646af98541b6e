// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The first, last, smallest or largest n elements of an array. */
final class ArrayExtremes {
  private ArrayExtremes() {}

  static void register(OperatorRegistry registry) {
    few(
        registry,
        "$firstN",
        5787801,
        (array, n, collation, variables) -> ArrayAccess.slice(array, 0, n, variables));
    few(
        registry,
        "$lastN",
        5787801,
        (array, n, collation, variables) -> {
          int size = array.doc().size();
          return ArrayAccess.slice(array, Math.max(0, size - n), size, variables);
        });
    few(registry, "$minN", 5787900, ArrayExtremes::extremes);
    few(
        registry,
        "$maxN",
        5787900,
        (array, n, collation, variables) -> extremes(array, n, collation.reversed(), variables));
  }

  private interface Few {
    Value of(Value array, long count, Collation collation, Variables variables);
  }

  private static void few(OperatorRegistry registry, String name, int ifNoObject, Few few) {
    registry.named(
        NamedArguments.of(name, ifNoObject, 5787901)
            .required("input", 5787907)
            .required("n", 5787906),
        ComparingFunction.of(
            (operands, variables, collation) -> {
              long count = count(operands[1], name);
              ArrayAccess.require(operands[0], QueryErrorCode.FEW_OF_NON_ARRAY, "Input of " + name);
              return few.of(operands[0], count, collation, variables);
            }));
  }

  /** The value of {@code n}: a whole number greater than zero. */
  static long count(Value n, String operator) {
    if (!n.isNumber() || !Numbers.isIntegral(n)) {
      throw new TapdbException(
          n.isNumber() ? Numeric.notWhole(n, 5787903) : AnyErrorCode.of(5787902),
          String.format(
              Locale.ROOT,
              "Value for 'n' of %s must be of integral type, but found %s of type %s",
              operator,
              n,
              BsonTypes.name(n.type())));
    }
    if (Numbers.toLong(n) <= 0) {
      throw new TapdbException(
          QueryErrorCode.FEW_COUNT_NOT_POSITIVE,
          "'n' of " + operator + " must be greater than 0, found " + n);
    }
    return Numbers.toLong(n);
  }

  private static Value extremes(
      Value array, long count, Comparator<Value> order, Variables variables) {
    List<Value> elements =
        ArrayBuilding.elements(array, variables).stream()
            .filter(element -> !element.isNullish())
            .sorted(variables.meter().counting(order))
            .limit(count)
            .toList();
    return ArrayBuilding.arrayOf(elements, variables);
  }
}
