// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.List;

/** {@code $filter}: the elements of an array for which a condition is true. */
final class FilterArray extends ScopedExpression {
  private static final NamedArguments ARGUMENTS =
      NamedArguments.of("$filter", 28646, 28647)
          .required("input", 28648)
          .optional("as")
          .required("cond", 28650)
          .optional("limit")
          .optional("arrayIndexAs");

  private final Expression input;
  private final int slot;
  private final boolean indexed;
  private final Expression condition;
  private final Expression limit;

  private FilterArray(
      Expression input, int slot, boolean indexed, Expression condition, Expression limit) {
    this.input = input;
    this.slot = slot;
    this.indexed = indexed;
    this.condition = condition;
    this.limit = limit;
  }

  static Expression parse(Value argument, ExpressionParser parser) {
    Value[] arguments = ARGUMENTS.values(argument);
    String as = ArrayLoops.variableName(arguments[1], "$filter");
    List<String> names =
        ArrayLoops.withIndex(List.of(as), arguments[4], arguments[2], 9375802, "$filter");
    return new FilterArray(
        parser.operand(arguments[0]),
        parser.nextSlot(),
        names.size() > 1,
        parser.with(names).operand(arguments[2]),
        arguments[3] == null ? null : parser.operand(arguments[3]));
  }

  @Override
  Value compute(Doc root, Variables variables) {
    Value array = input.evaluate(root, variables);
    if (array.isNullish()) {
      return Value.NULL;
    }
    ArrayAccess.require(array, QueryErrorCode.FILTER_OF_NON_ARRAY, "input to $filter");
    int wanted = array.doc().isEmpty() ? 0 : limit(root, variables);
    variables.countOperand(array);
    ArrayWriter kept = new ArrayWriter(variables);
    FieldCursor element = array.doc().fields();
    for (int index = 0; wanted > 0 && element.next(); index++) {
      variables.countStep();
      Value value = element.value();
      variables.set(slot, value);
      if (indexed) {
        variables.set(slot + 1, Value.of(index));
      }
      long before = variables.held();
      boolean wants = Truth.of(condition.evaluate(root, variables));
      variables.holdOnly(before);
      if (wants) {
        kept.add(value);
        wanted--;
      }
    }
    return kept.build();
  }

  private int limit(Doc root, Variables variables) {
    Value value = limit == null ? Value.NULL : limit.evaluate(root, variables);
    if (value.isNullish()) {
      return Integer.MAX_VALUE;
    }
    int wanted = Numeric.int32(value, QueryErrorCode.FILTER_LIMIT_NOT_INT, "limit of $filter");
    if (wanted <= 0) {
      throw new TapdbException(
          QueryErrorCode.FILTER_LIMIT_NOT_POSITIVE,
          "limit of $filter must be greater than 0: " + wanted);
    }
    return wanted;
  }

  @Override
  public void addDependencies(Dependencies needed) {
    input.addDependencies(needed);
    condition.addDependencies(needed);
    if (limit != null) {
      limit.addDependencies(needed);
    }
  }
}
