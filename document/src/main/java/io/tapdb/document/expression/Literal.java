// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;

/** {@code $literal}, which returns its argument unevaluated, and {@code $rand}. */
final class Literal {
  private Literal() {}

  static void register(OperatorRegistry registry) {
    registry.special("$literal", (argument, parser) -> new Constant(argument));
    registry.special("$const", (argument, parser) -> new Constant(argument));
    registry.special("$rand", Literal::random);
  }

  private static Expression random(Value argument, ExpressionParser parser) {
    if (!argument.isDocument() && !argument.isArray()) {
      throw new TapdbException(AnyErrorCode.of(10065), "the argument of $rand must be {}");
    }
    if (!argument.doc().isEmpty()) {
      throw new TapdbException(
          QueryErrorCode.RAND_WITH_ARGUMENTS, "$rand does not currently accept arguments");
    }
    var generator = parser.context().random();
    return new Expression() {
      @Override
      public Value evaluate(Doc root, Variables variables) {
        return Value.of(variables.randomOr(generator).nextDouble());
      }

      @Override
      public void addDependencies(Dependencies needed) {
        // reads no field
      }
    };
  }
}
