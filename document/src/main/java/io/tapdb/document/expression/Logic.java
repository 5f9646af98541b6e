// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.Arrays;

/** {@code $and} and {@code $or}, which short-circuit, and {@code $not}. */
final class Logic implements Expression {
  private final Expression[] operands;
  private final boolean decisive;

  private Logic(Expression[] operands, boolean decisive) {
    this.operands = operands;
    this.decisive = decisive;
  }

  static void register(OperatorRegistry registry) {
    registry.special("$and", (argument, parser) -> parse(argument, parser, false));
    registry.special("$or", (argument, parser) -> parse(argument, parser, true));
    registry.unary("$not", operand -> Value.of(!Truth.of(operand)));
  }

  private static Expression parse(Value argument, ExpressionParser parser, boolean decisive) {
    Expression[] operands = parser.operands(argument);
    for (Expression operand : operands) {
      // the others are not evaluated then, even if they stand before it and would fail
      if (operand.constant() != null && Truth.of(operand.constant()) == decisive) {
        return new Constant(Value.of(decisive));
      }
    }
    return Call.folded(new Logic(operands, decisive), operands, parser.context());
  }

  @Override
  public Value evaluate(Doc root, Variables variables) {
    for (Expression operand : operands) {
      variables.meter().pass(0);
      if (Truth.of(operand.evaluate(root, variables)) == decisive) {
        return Value.of(decisive);
      }
    }
    return Value.of(!decisive);
  }

  @Override
  public ValueVector evaluateAll(Batch batch, Variables variables) {
    int[] open = Selections.all(batch.size());
    for (int i = 0; i < operands.length && open.length > 0; i++) {
      ValueVector values = operands[i].evaluateAll(batch.select(open), variables);
      open = Selections.within(open, Truth.rows(values, !decisive));
    }
    batch.work().holdRows(batch.size());
    long[] truths = new long[batch.size()];
    Arrays.fill(truths, decisive ? 1 : 0);
    for (int row : open) {
      truths[row] ^= 1;
    }
    return ValueVector.of(BsonTypes.BOOLEAN, truths);
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.addAll(operands);
  }
}
