// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;

/** {@code $let}: binds variables for one expression; they cannot refer to each other. */
final class Let extends ScopedExpression {
  private static final NamedArguments ARGUMENTS =
      NamedArguments.of("$let", 16874, 16875).required("vars", 16876).required("in", 16877);

  private final int firstSlot;
  private final Expression[] values;
  private final Expression in;

  private Let(int firstSlot, Expression[] values, Expression in) {
    this.firstSlot = firstSlot;
    this.values = values;
    this.in = in;
  }

  static Expression parse(Value argument, ExpressionParser parser) {
    Value[] arguments = ARGUMENTS.values(argument);
    if (!arguments[0].isDocument()) {
      throw new TapdbException(
          arguments[0].isArray() ? ErrorCode.FAILED_TO_PARSE : AnyErrorCode.of(10065),
          "invalid parameter: expected an object (vars)");
    }
    List<Expression> values = new ArrayList<>();
    List<String> names = new ArrayList<>();
    FieldCursor variable = arguments[0].doc().fields();
    while (variable.next()) {
      VariableNames.checkUser(variable.name());
      values.add(parser.operand(variable.value()));
      names.add(variable.name());
    }
    // all values are evaluated before any slot is written, so they cannot see each other's
    return new Let(
        parser.nextSlot(),
        values.toArray(new Expression[0]),
        parser.with(names).operand(arguments[1]));
  }

  @Override
  Value compute(Doc root, Variables variables) {
    Value[] bound = new Value[values.length];
    for (int i = 0; i < bound.length; i++) {
      variables.meter().pass(0);
      bound[i] = values[i].evaluate(root, variables);
    }
    for (int i = 0; i < bound.length; i++) {
      variables.set(firstSlot + i, bound[i]);
    }
    return in.evaluate(root, variables);
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.addAll(values);
    in.addDependencies(needed);
  }
}
