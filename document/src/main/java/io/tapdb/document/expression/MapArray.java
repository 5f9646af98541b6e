// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.List;

/** {@code $map}: an expression applied to each element of an array. */
final class MapArray extends ScopedExpression {
  private static final NamedArguments ARGUMENTS =
      NamedArguments.of("$map", 16878, 16879)
          .required("input", 16880)
          .optional("as")
          .required("in", 16882)
          .optional("arrayIndexAs");

  private final Expression input;
  private final int slot;
  private final boolean indexed;
  private final Expression in;

  private MapArray(Expression input, int slot, boolean indexed, Expression in) {
    this.input = input;
    this.slot = slot;
    this.indexed = indexed;
    this.in = in;
  }

  static Expression parse(Value argument, ExpressionParser parser) {
    Value[] arguments = ARGUMENTS.values(argument);
    String as = ArrayLoops.variableName(arguments[1], "$map");
    List<String> names =
        ArrayLoops.withIndex(List.of(as), arguments[3], arguments[2], 9375801, "$map");
    return new MapArray(
        parser.operand(arguments[0]),
        parser.nextSlot(),
        names.size() > 1,
        parser.with(names).operand(arguments[2]));
  }

  @Override
  Value compute(Doc root, Variables variables) {
    Value array = input.evaluate(root, variables);
    if (array.isNullish()) {
      return Value.NULL;
    }
    ArrayAccess.require(array, QueryErrorCode.MAP_OF_NON_ARRAY, "input to $map");
    ArrayWriter mapped = new ArrayWriter(variables);
    FieldCursor element = array.doc().fields();
    for (int index = 0; element.next(); index++) {
      variables.countStep();
      variables.set(slot, element.value());
      if (indexed) {
        variables.set(slot + 1, Value.of(index));
      }
      long before = variables.held();
      Value result = in.evaluate(root, variables);
      variables.holdOnly(before);
      mapped.add(result);
    }
    return mapped.build();
  }

  @Override
  public void addDependencies(Dependencies needed) {
    input.addDependencies(needed);
    in.addDependencies(needed);
  }
}
