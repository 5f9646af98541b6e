// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;

/** {@code $ifNull}: the first operand that is not null or missing, otherwise the last one. */
final class IfNull implements Expression {
  private final Expression[] operands;

  private IfNull(Expression[] operands) {
    this.operands = operands;
  }

  static Expression parse(Value argument, ExpressionParser parser) {
    Expression[] operands = parser.operands(argument);
    if (operands.length < 2) {
      throw new TapdbException(
          QueryErrorCode.IF_NULL_OPERANDS,
          "$ifNull needs at least two arguments, had: " + operands.length);
    }
    for (Expression operand : operands) {
      Value constant = operand.constant();
      if (constant == null) {
        break;
      }
      if (!constant.isNullish()) {
        return operand;
      }
    }
    return Call.folded(new IfNull(operands), operands, parser.context());
  }

  @Override
  public Value evaluate(Doc root, Variables variables) {
    for (int i = 0; i < operands.length - 1; i++) {
      variables.meter().pass(0);
      Value value = operands[i].evaluate(root, variables);
      if (!value.isNullish()) {
        return value;
      }
    }
    return operands[operands.length - 1].evaluate(root, variables);
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.addAll(operands);
  }
}
