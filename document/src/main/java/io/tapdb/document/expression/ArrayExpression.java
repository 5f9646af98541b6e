// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.List;

/** An array literal whose elements are expressions; a missing element becomes null. */
final class ArrayExpression extends ScopedExpression {
  private final Expression[] elements;

  private ArrayExpression(Expression[] elements) {
    this.elements = elements;
  }

  static Expression of(List<Expression> elements, boolean folds) {
    ArrayExpression array = new ArrayExpression(elements.toArray(new Expression[0]));
    return folds
        ? new Constant(array.evaluate(Doc.EMPTY, new Variables(Operation.UNSTOPPABLE)))
        : array;
  }

  @Override
  Value compute(Doc root, Variables variables) {
    ArrayWriter writer = new ArrayWriter(variables);
    for (Expression element : elements) {
      writer.add(element.evaluate(root, variables));
    }
    return writer.build();
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.addAll(elements);
  }
}
