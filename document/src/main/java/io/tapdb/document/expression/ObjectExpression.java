// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.Operation;
import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.BatchWork;
import io.tapdb.document.batch.Distinct;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.Arrays;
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
  public ValueVector evaluateAll(Batch batch, Variables variables) {
    ValueVector[] fields = new ValueVector[values.length];
    Arrays.setAll(fields, i -> values[i].evaluateAll(batch, variables));
    batch.work().holdRows(batch.size());
    return Distinct.map(batch.size(), fields, each -> objectOf(each, batch.work()), batch.work());
  }

  private Value objectOf(Value[] fields, BatchWork work) {
    int bytes = Doc.EMPTY.length();
    for (int i = 0; i < names.length; i++) {
      // before the buffer is made, since many fields may have one long value
      work.hold(fields[i].length());
      bytes += 2 + names[i].length() + fields[i].length();
    }
    DocWriter writer = new DocWriter(bytes + bytes / 4);
    for (int i = 0; i < names.length; i++) {
      writer.put(names[i], ValueLimits.checkNesting(fields[i]));
    }
    return Value.of(writer.build());
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.addAll(values);
  }
}
