// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;

/** {@code $map}: an expression applied to each element of an array. */
final class MapArray extends ScopedExpression {
  private static final NamedArguments ARGUMENTS =
      NamedArguments.of("$map", 16878, 16879)
          .required("input", 16880)
          .optional("as")
          .required("in", 16882);

  private final Expression input;
  private final int slot;
  private final Expression in;

  private MapArray(Expression input, int slot, Expression in) {
    this.input = input;
    this.slot = slot;
    this.in = in;
  }

  static Expression parse(Value argument, ExpressionParser parser) {
    Value[] arguments = ARGUMENTS.values(argument);
    String as = ArrayLoops.variableName(arguments[1], ErrorCode.FAILED_TO_PARSE, "$map");
    return new MapArray(
        parser.operand(arguments[0]), parser.nextSlot(), parser.with(as).operand(arguments[2]));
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
    while (element.next()) {
      variables.countStep();
      variables.set(slot, element.value());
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
