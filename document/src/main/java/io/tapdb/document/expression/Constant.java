// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;

/** An expression with the same value for every document. */
record Constant(Value value) implements Expression {
  static final Expression MISSING = new Constant(Value.MISSING);
  static final Expression NULL = new Constant(Value.NULL);

  @Override
  public Value evaluate(Doc root, Variables variables) {
    return value;
  }

  @Override
  public void addDependencies(Dependencies needed) {
    // reads no field
  }

  @Override
  public Value constant() {
    return value;
  }
}
