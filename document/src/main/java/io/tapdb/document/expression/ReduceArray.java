// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.List;

/** {@code $reduce}: folds the elements of an array into one value. */
final class ReduceArray extends ScopedExpression {
  private static final NamedArguments ARGUMENTS =
      NamedArguments.of("$reduce", 40075, 40076)
          .required("input", 40077)
          .required("initialValue", 40078)
          .required("in", 40079)
          .optional("as")
          .optional("valueAs")
          .optional("arrayIndexAs");
  private static final int SAME_NAME = 9298401;

  private final Expression input;
  private final Expression initial;
  private final int thisSlot;
  private final boolean indexed;
  private final Expression in;

  private ReduceArray(
      Expression input, Expression initial, int thisSlot, boolean indexed, Expression in) {
    this.input = input;
    this.initial = initial;
    this.thisSlot = thisSlot;
    this.indexed = indexed;
    this.in = in;
  }

  static Expression parse(Value argument, ExpressionParser parser) {
    Value[] arguments = ARGUMENTS.values(argument);
    String as = ArrayLoops.variableName(arguments[3], "$reduce");
    String valueAs = ArrayLoops.variableName(arguments[4], "value", "$reduce");
    if (arguments[3] != null && arguments[4] != null && as.equals(valueAs)) {
      throw ArrayLoops.sameName(SAME_NAME, as, "$reduce");
    }
    List<String> names =
        ArrayLoops.withIndex(
            List.of(as, valueAs), arguments[5], arguments[2], SAME_NAME, "$reduce");
    return new ReduceArray(
        parser.operand(arguments[0]),
        parser.operand(arguments[1]),
        parser.nextSlot(),
        names.size() > 2,
        parser.with(names).operand(arguments[2]));
  }

  @Override
  Value compute(Doc root, Variables variables) {
    Value array = input.evaluate(root, variables);
    if (array.isNullish()) {
      return Value.NULL;
    }
    ArrayAccess.require(array, QueryErrorCode.REDUCE_OF_NON_ARRAY, "input to $reduce");
    long before = variables.held();
    Value folded = initial.evaluate(root, variables);
    FieldCursor element = array.doc().fields();
    for (int index = 0; element.next(); index++) {
      variables.countStep();
      variables.set(thisSlot, element.value());
      variables.set(thisSlot + 1, folded);
      if (indexed) {
        variables.set(thisSlot + 2, Value.of(index));
      }
      folded = variables.keepOnly(in.evaluate(root, variables), before);
      variables.countBytes(folded.length());
    }
    return folded;
  }

  @Override
  public void addDependencies(Dependencies needed) {
    input.addDependencies(needed);
    initial.addDependencies(needed);
    in.addDependencies(needed);
  }
}
