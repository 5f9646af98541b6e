// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

/** {@code $literal}, which returns its argument unevaluated. */
final class Literal {
  private Literal() {}

  static void register(OperatorRegistry registry) {
    registry.special("$literal", (argument, parser) -> new Constant(argument));
    registry.special("$const", (argument, parser) -> new Constant(argument));
  }
}
