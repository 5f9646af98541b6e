// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import java.util.Set;

/** {@code $meta}: a piece of the row's metadata, missing if the row does not have it. */
record MetaExpression(Metadata kind) implements Expression {
  /** What only search indexes provide: valid, but no row has it. */
  private static final Set<String> OF_SEARCH_INDEXES =
      Set.of(
          "searchScore",
          "searchHighlights",
          "searchScoreDetails",
          "searchSequenceToken",
          "vectorSearchScore");

  static void register(OperatorRegistry registry) {
    registry.special("$meta", (argument, parser) -> parse(argument));
  }

  private static Expression parse(Value argument) {
    if (!argument.isString()) {
      throw new TapdbException(
          QueryErrorCode.META_NOT_STRING, "$meta only supports string arguments");
    }
    Metadata kind = Metadata.named(argument.string());
    if (kind == null && !OF_SEARCH_INDEXES.contains(argument.string())) {
      throw new TapdbException(
          QueryErrorCode.META_UNKNOWN, "Unsupported argument to $meta: " + argument.string());
    }
    return kind == null ? Constant.MISSING : new MetaExpression(kind);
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
