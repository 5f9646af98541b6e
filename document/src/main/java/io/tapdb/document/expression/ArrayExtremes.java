// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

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
public final class ArrayExtremes {
  private ArrayExtremes() {}

  static void register(OperatorRegistry registry) {
    few(
        registry,
        "$firstN",
        (array, n, collation, variables) -> ArrayAccess.slice(array, 0, n, variables));
    few(
        registry,
        "$lastN",
        (array, n, collation, variables) -> {
          int size = array.doc().size();
          return ArrayAccess.slice(array, Math.max(0, size - n), size, variables);
        });
    few(registry, "$minN", ArrayExtremes::extremes);
    few(
        registry,
        "$maxN",
        (array, n, collation, variables) -> extremes(array, n, collation.reversed(), variables));
  }

  private interface Few {
    Value of(Value array, long count, Collation collation, Variables variables);
  }

  private static void few(OperatorRegistry registry, String name, Few few) {
    registry.named(
        arguments(name),
        ComparingFunction.of(
            (operands, variables, collation) -> {
              long count = count(operands[1], name);
              ArrayAccess.require(operands[0], QueryErrorCode.FEW_OF_NON_ARRAY, "Input of " + name);
              return few.of(operands[0], count, collation, variables);
            }));
  }

  /** The arguments {@code input} and {@code n}; the accumulator of the same name has them too. */
  public static NamedArguments arguments(String operator) {
    boolean byPosition = operator.equals("$firstN") || operator.equals("$lastN");
    return NamedArguments.of(operator, byPosition ? 5787801 : 5787900, 5787901)
        .required("input", 5787907)
        .required("n", 5787906);
  }

  /** The value of {@code n}: a whole number greater than zero. */
  public static long count(Value n, String operator) {
    if (!n.isNumber() || !Numbers.isIntegral(n)) {
      throw new TapdbException(
          n.isNumber() ? Numeric.notWhole(n, 5787903) : QueryErrorCode.FEW_COUNT_NOT_WHOLE,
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
