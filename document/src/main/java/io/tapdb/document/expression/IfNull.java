// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.batch.VectorBuilder;
import io.tapdb.document.bson.BsonTypes;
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
  public ValueVector evaluateAll(Batch batch, Variables variables) {
    batch.work().holdRows(batch.size());
    VectorBuilder found = new VectorBuilder(batch.size());
    int[] open = Selections.all(batch.size());
    for (int i = 0; i < operands.length && open.length > 0; i++) {
      ValueVector values = operands[i].evaluateAll(batch.select(open), variables);
      found.setAll(open, values);
      open =
          Selections.within(
              open, Selections.where(open.length, row -> BsonTypes.isNullish(values.type(row))));
    }
    return found.build();
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.addAll(operands);
  }
}
