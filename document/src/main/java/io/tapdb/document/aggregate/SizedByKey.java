// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ArrayExtremes;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.Variables;
import java.util.function.LongFunction;

/** An accumulator of n values whose {@code n} is computed from the fields of each group's key. */
record SizedByKey(String operator, Expression n, LongFunction<Accumulator> sized)
    implements Accumulator {

  /** The accumulator for the argument {@code n}; the plain one if that is constant. */
  static Accumulator of(
      String operator, Value n, ParseContext context, LongFunction<Accumulator> sized) {
    Expression count = ExpressionParser.parse(n, context);
    return count.constant() == null
        ? new SizedByKey(operator, count, sized)
        : sized.apply(ArrayExtremes.count(count.constant(), operator));
  }

  @Override
  public Fold start(Value key, Variables variables) {
    Value count = n.evaluate(key.isDocument() ? key.doc() : Doc.EMPTY, variables);
    return sized.apply(ArrayExtremes.count(count, operator)).start();
  }

  @Override
  public Fold start() {
    throw notConstant(AnyErrorCode.of(4544714));
  }

  TapdbException notConstant(AnyErrorCode code) {
    return new TapdbException(code, "'n' of " + operator + " must be a constant in this stage");
  }

  @Override
  public void addDependencies(Dependencies needed) {
    sized.apply(1).addDependencies(needed);
  }
}
