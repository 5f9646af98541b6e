// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.List;

/** An object literal whose values are expressions; missing values are omitted. */
final class ObjectExpression extends ScopedExpression {
  private final String[] names;
  private final Expression[] values;

  private ObjectExpression(String[] names, Expression[] values) {
    this.names = names;
    this.values = values;
  }

  static Expression of(List<String> names, List<Expression> values, boolean folds) {
    ObjectExpression object =
        new ObjectExpression(names.toArray(new String[0]), values.toArray(new Expression[0]));
    return folds
        ? new Constant(object.evaluate(Doc.EMPTY, new Variables(Operation.UNSTOPPABLE)))
        : object;
  }

  @Override
  Value compute(Doc root, Variables variables) {
    DocWriter writer = new DocWriter(128);
    for (int i = 0; i < names.length; i++) {
      Value value = values[i].evaluate(root, variables);
      ValueLimits.checkBytes((long) writer.size() + value.length());
      variables.holdInBuffer((long) names[i].length() + value.length());
      writer.put(names[i], ValueLimits.checkNesting(value));
    }
    return Value.of(writer.build());
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.addAll(values);
  }
}
