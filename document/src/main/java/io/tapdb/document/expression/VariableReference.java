// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;

/** A reference to a variable in scope, such as {@code $$this}. */
record VariableReference(int slot) implements Expression {
  @Override
  public Value evaluate(Doc root, Variables variables) {
    return variables.get(slot);
  }

  @Override
  public void addDependencies(Dependencies needed) {
    // the paths that the variable's value reads are added where it is bound
  }
}
