// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;

/** {@code $meta}: a piece of the row's metadata, missing if the row does not have it. */
record MetaExpression(Metadata kind) implements Expression {
  static void register(OperatorRegistry registry) {
    registry.special("$meta", (argument, parser) -> parse(argument));
  }

  private static Expression parse(Value argument) {
    if (!argument.isString()) {
      throw new TapdbException(
          QueryErrorCode.META_NOT_STRING, "$meta only supports string arguments");
    }
    Metadata kind = Metadata.named(argument.string());
    if (kind == null) {
      throw new TapdbException(
          QueryErrorCode.META_UNKNOWN, "Unsupported argument to $meta: " + argument.string());
    }
    return new MetaExpression(kind);
  }

  @Override
  public Value evaluate(Doc root, Variables variables) {
    return kind.of(root);
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.add(kind);
  }
}
