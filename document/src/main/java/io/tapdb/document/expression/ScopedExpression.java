// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;

/** An expression that builds or keeps values, whose memory is counted until it has its result. */
abstract class ScopedExpression implements Expression {
  abstract Value compute(Doc root, Variables variables);

  @Override
  public final Value evaluate(Doc root, Variables variables) {
    long before = variables.enter();
    int bound = variables.bound();
    try {
      return variables.keepOnly(compute(root, variables), before);
    } finally {
      variables.unbind(bound);
      variables.leave();
    }
  }
}
