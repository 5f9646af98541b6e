// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.sort.ElementOrder;
import java.util.Comparator;
import java.util.List;

/** {@code $sortArray}: sorts an array by its elements, or by fields of the documents in it. */
final class ArraySorting {
  private static final NamedArguments ARGUMENTS =
      NamedArguments.of("$sortArray", 2942500, 2942501)
          .required("input", 2942502)
          .required("sortBy", 2942503);

  private ArraySorting() {}

  static void register(OperatorRegistry registry) {
    registry.special("$sortArray", ArraySorting::parse);
  }

  private static Expression parse(Value argument, ExpressionParser parser) {
    Value[] arguments = ARGUMENTS.values(argument);
    Comparator<Value> order = order(arguments[1], parser.context());
    return Call.of(
        (operands, variables) -> sorted(operands[0], order, variables),
        new Expression[] {parser.operand(arguments[0])},
        parser.context());
  }

  private static Comparator<Value> order(Value sortBy, ParseContext context) {
    return sortBy.isDocument()
        ? ElementOrder.byFields(
            truncated(sortBy.doc()),
            context.collation(),
            context.operation().meter(),
            AnyErrorCode.of(2942505))
        : ElementOrder.directed(
            context.collation(), sortBy, AnyErrorCode.of(sortBy.isNumber() ? 2942506 : 2942507));
  }

  /** The fraction of a direction is ignored, as in the stage {@code $sort}. */
  private static Doc truncated(Doc pattern) {
    DocWriter whole = new DocWriter();
    FieldCursor field = pattern.fields();
    while (field.next()) {
      whole.put(field.name(), field.value().isNumber() ? Numbers.toLong(field.value()) : 0);
    }
    return whole.build();
  }

  private static Value sorted(Value array, Comparator<Value> order, Variables variables) {
    if (array.isNullish()) {
      return Value.NULL;
    }
    ArrayAccess.require(array, QueryErrorCode.SORT_ARRAY_OF_NON_ARRAY, "The input of $sortArray");
    List<Value> elements = ArrayBuilding.elements(array, variables);
    elements.sort(variables.meter().counting(order));
    return ArrayBuilding.arrayOf(elements, variables);
  }
}
