// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.Distinct;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.ValueLimits;
import io.tapdb.document.expression.Variables;

/**
 * A group key that is an object with a single field. A missing value becomes null, as for a key
 * that is not an object. In objects with several fields, and in nested ones, missing fields are
 * omitted.
 */
record OneFieldKey(String name, Expression value) implements Expression {
  /** Parses any group key. */
  static Expression parseKey(Value key, ParseContext context) {
    Expression expression = ExpressionParser.parse(key, context);
    if (!key.isDocument() || key.doc().size() != 1 || key.doc().firstName().startsWith("$")) {
      return expression;
    }
    FieldCursor field = key.doc().fields();
    field.next();
    return new OneFieldKey(field.name(), ExpressionParser.parse(field.value(), context));
  }

  @Override
  public Value evaluate(Doc root, Variables variables) {
    return keyOf(value.evaluate(root, variables));
  }

  @Override
  public ValueVector evaluateAll(Batch batch, Variables variables) {
    ValueVector[] found = {value.evaluateAll(batch, variables)};
    return Distinct.map(batch.size(), found, each -> keyOf(each[0]), batch.work());
  }

  private Value keyOf(Value found) {
    return Value.of(
        new DocWriter(found.length() + 24)
            .put(name, found.isMissing() ? Value.NULL : ValueLimits.checkNesting(found))
            .build());
  }

  @Override
  public void addDependencies(Dependencies needed) {
    value.addDependencies(needed);
  }
}
