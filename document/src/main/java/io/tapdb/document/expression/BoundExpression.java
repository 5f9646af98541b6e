// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.List;

/** An expression with variables that a stage gives new values for each row. */
public final class BoundExpression {
  private final Expression expression;

  /** Parses an expression in which these variables are defined. */
  public BoundExpression(Value text, List<String> names, ParseContext context) {
    names.forEach(VariableNames::checkUser);
    this.expression = ExpressionParser.parse(text, names, context);
  }

  /**
   * The value for a row.
   *
   * @param values of the variables, in the order of their names
   */
  public Value evaluate(Doc row, List<Value> values, Variables variables) {
    for (int slot = 0; slot < values.size(); slot++) {
      variables.set(slot, values.get(slot));
    }
    return expression.evaluate(row, variables);
  }
}
