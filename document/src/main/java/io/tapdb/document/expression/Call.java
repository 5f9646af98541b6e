// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.TapdbException;
import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.Distinct;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.batch.VectorBuilder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.Arrays;
import java.util.function.Function;

/** An operator that evaluates its operands and applies a function to their values. */
final class Call implements Expression {
  private final ValueFunction function;
  private final Expression[] operands;
  private final boolean endsAtNull;

  private Call(ValueFunction function, Expression[] operands, boolean endsAtNull) {
    this.function = function;
    this.operands = operands;
    this.endsAtNull = endsAtNull;
  }

  /**
   * The call, or its value when all operands are constant.
   *
   * @param operands null for a named argument that was omitted
   */
  static Expression of(ValueFunction function, Expression[] operands, ParseContext context) {
    return folded(new Call(function.with(context.collation()), operands, false), operands, context);
  }

  /** A call that is made for each document, even if its operands are constant. */
  static Expression unfolded(ValueFunction function, Expression... operands) {
    return new Call(function, operands, false);
  }

  /**
   * The same as {@link #of}, but the operands after the first that is null or missing are left out.
   */
  static Expression untilNull(ValueFunction function, Expression[] operands, ParseContext context) {
    return folded(new Call(function.with(context.collation()), operands, true), operands, context);
  }

  /**
   * Folds an expression whose operands are constant into its value. An expression that fails is
   * kept, since it may be in a branch that is never evaluated. So is one whose value finds no room
   * in the {@link ParseCost}.
   */
  static Expression folded(Expression expression, Expression[] operands, ParseContext context) {
    for (Expression operand : operands) {
      if (operand != null && operand.constant() == null) {
        return expression;
      }
    }
    try {
      Value value = expression.evaluate(Doc.EMPTY, new Variables(context.operation()));
      boolean fits = isPartOf(operands, value) || context.cost().admitsConstant(value.length());
      return fits ? new Constant(value) : expression;
    } catch (TapdbException failsWhenEvaluated) {
      // unless the request has been stopped
      context.operation().checkForInterrupt();
      return expression;
    }
  }

  private static boolean isPartOf(Expression[] operands, Value value) {
    for (Expression operand : operands) {
      if (operand != null && operand.constant().bytes() == value.bytes()) {
        return true;
      }
    }
    return false;
  }

  @Override
  public Value evaluate(Doc root, Variables variables) {
    // as in ScopedExpression, without its virtual call: most expressions are of this class
    long before = variables.enter();
    try {
      return variables.keepOnly(compute(root, variables), before);
    } finally {
      variables.leave();
    }
  }

  private Value compute(Doc root, Variables variables) {
    Value[] values = new Value[operands.length];
    for (int i = 0; i < values.length; i++) {
      if (operands[i] != null) {
        values[i] = operands[i].evaluate(root, variables);
        variables.countOperand(values[i]);
        if (endsAtNull && values[i].isNullish()) {
          return function.apply(Arrays.copyOf(values, i + 1), variables);
        }
      }
    }
    return function.apply(values, variables);
  }

  @Override
  public ValueVector evaluateAll(Batch batch, Variables variables) {
    ValueVector[] values = new ValueVector[operands.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = operands[i] == null ? null : operands[i].evaluateAll(batch, variables);
    }
    batch.work().holdRows(batch.size());
    Function<Value[], Value> each = distinct -> apply(distinct, variables);
    if (function.kernel() == null) {
      return Distinct.map(batch.size(), values, each, batch.work());
    }
    VectorBuilder results = new VectorBuilder(batch.size());
    boolean[] left = new boolean[batch.size()];
    function.kernel().apply(values, results, left);
    int[] rest = Selections.marked(left, true);
    if (rest.length > 0) {
      for (int i = 0; i < values.length; i++) {
        batch.work().holdRows(rest.length);
        values[i] = values[i].select(rest);
      }
      results.setAll(rest, Distinct.map(rest.length, values, each, batch.work()));
    }
    return results.build();
  }

  /** Applies the function to operands that have all been evaluated. */
  private Value apply(Value[] values, Variables variables) {
    int used = 0;
    boolean ended = false;
    for (; used < values.length && !ended; used++) {
      if (values[used] != null) {
        variables.countOperand(values[used]);
        ended = endsAtNull && values[used].isNullish();
      }
    }
    long before = variables.enter();
    try {
      return variables.keepOnly(
          function.apply(ended ? Arrays.copyOf(values, used) : values, variables), before);
    } finally {
      variables.leave();
    }
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.addAll(operands);
  }
}
