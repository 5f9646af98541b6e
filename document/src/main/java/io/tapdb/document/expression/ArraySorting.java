// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.sort.SortPattern;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** {@code $sortArray}: sorts an array by its elements, or by fields of the documents in it. */
final class ArraySorting {
  private static final NamedArguments ARGUMENTS =
      NamedArguments.of("$sortArray", 2942500, 2942501)
          .required("input", 2942502)
          .required("sortBy", 2942503);

  private record Keyed(byte[] key, Value element) {}

  private ArraySorting() {}

  static void register(OperatorRegistry registry) {
    registry.special("$sortArray", ArraySorting::parse);
  }

  private static Expression parse(Value argument, ExpressionParser parser) {
    Value[] arguments = ARGUMENTS.values(argument);
    Value sortBy = arguments[1];
    Collation collation = parser.context().collation();
    ValueFunction sort;
    if (sortBy.isDocument()) {
      if (sortBy.doc().isEmpty()) {
        throw new TapdbException(AnyErrorCode.of(2942505), "the 'sortBy' of $sortArray is empty");
      }
      SortPattern pattern = SortPattern.parse(sortBy.doc(), collation);
      if (pattern.readsMetadata()) {
        throw new TapdbException(
            ErrorCode.BAD_VALUE, "the elements of an array have no $meta to sort by");
      }
      sort = (operands, variables) -> byFields(operands[0], pattern, variables);
    } else {
      Comparator<Value> order = isDescending(sortBy) ? collation.reversed() : collation;
      sort = (operands, variables) -> byElements(operands[0], order, variables);
    }
    return Call.of(sort, new Expression[] {parser.operand(arguments[0])}, parser.context());
  }

  private static boolean isDescending(Value direction) {
    boolean whole = direction.isNumber() && Numbers.isIntegral(direction);
    if (!whole || Math.abs(Numbers.toLong(direction)) != 1) {
      throw new TapdbException(
          AnyErrorCode.of(direction.isNumber() ? 2942506 : 2942507),
          "Invalid sort direction for $sortArray: must be 1 or -1 or a sort pattern, found "
              + direction);
    }
    return Numbers.toLong(direction) < 0;
  }

  private static Value byElements(Value array, Comparator<Value> order, Variables variables) {
    if (array.isNullish()) {
      return Value.NULL;
    }
    List<Value> elements = elements(array, variables);
    elements.sort(variables.meter().counting(order));
    return ArrayBuilding.arrayOf(elements, variables);
  }

  private static List<Value> elements(Value array, Variables variables) {
    ArrayAccess.require(array, QueryErrorCode.SORT_ARRAY_OF_NON_ARRAY, "The input of $sortArray");
    return ArrayBuilding.elements(array, variables);
  }

  private static Value byFields(Value array, SortPattern pattern, Variables variables) {
    if (array.isNullish()) {
      return Value.NULL;
    }
    List<Keyed> keyed = new ArrayList<>();
    for (Value element : elements(array, variables)) {
      variables.countStep();
      Doc document = element.isDocument() ? element.doc() : Doc.EMPTY;
      byte[] key = pattern.keyOf(document);
      variables.hold(key.length);
      variables.meter().pass((long) key.length + element.length());
      keyed.add(new Keyed(key, element));
    }
    keyed.sort(
        (a, b) -> {
          variables.meter().pass(a.key().length);
          return Arrays.compareUnsigned(a.key(), b.key());
        });
    return ArrayBuilding.arrayOf(keyed.stream().map(Keyed::element).toList(), variables);
  }
}
