// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * An update as an oplog has it: a whole document, operators (until MongoDB 4.4) or a diff. The
 * document may have seen later updates already; applying those again as well gives the right
 * result.
 */
public record LoggedUpdate(Doc logged, UpdateOptions options) implements Update {
  private static final String VERSION = "$v";

  /** What is logged has no filter and no pipeline. */
  private static final QueryLanguage NO_QUERIES =
      new QueryLanguage() {
        @Override
        public Predicate<Doc> filter(Doc condition) {
          throw new TapdbException(ErrorCode.FAILED_TO_PARSE, "a logged update has no filter");
        }

        @Override
        public UnaryOperator<Doc> pipeline(Value stages) {
          throw new TapdbException(ErrorCode.FAILED_TO_PARSE, "a logged update has no pipeline");
        }
      };

  /**
   * Applies a logged update outside of a node.
   *
   * @throws TapdbException if it is malformed, or no node would store the result
   */
  public static Doc apply(Doc old, Doc logged) {
    return new LoggedUpdate(logged, UpdateOptions.of(NO_QUERIES))
        .apply(old, UpdateContext.at(0, () -> 0));
  }

  @Override
  public Doc apply(Doc old, UpdateContext usual) {
    // empty timestamps stay as they were logged
    UpdateContext context = UpdateContext.at(usual.nowMillis(), () -> 0);
    if (isReplacement()) {
      return Replacement.replace(old, logged, context);
    }
    Value version = logged.get(VERSION);
    if (version.isMissing() || BsonOrder.equal(version, Value.of(1))) {
      return byOperators(old, logged.without(VERSION), context);
    }
    if (!BsonOrder.equal(version, Value.of(2)) || !logged.get("diff").isDocument()) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "a logged update has $v: 1 and operators, or $v: 2 and a diff");
    }
    Operation operation = options.language().operation();
    try (MemoryClaim claim = new MemoryClaim(operation)) {
      LenientDiff diff = new LenientDiff(context, operation.meter(), claim);
      return Replacement.replace(old, diff.document(old, logged.get("diff").doc()), context);
    }
  }

  private Doc byOperators(Doc old, Doc operators, UpdateContext context) {
    if (operators.isEmpty() || !operators.without("$set", "$unset").isEmpty()) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE, "the operators of a logged update are $set and $unset");
    }
    return ifViable(old, operators, context).orElseGet(() -> pathByPath(old, operators, context));
  }

  /** Leaves out the paths that lead through what a later update has made a plain value. */
  private Doc pathByPath(Doc old, Doc operators, UpdateContext context) {
    Doc document = old;
    FieldCursor operator = operators.fields();
    while (operator.next()) {
      FieldCursor path = operator.value().doc().fields();
      while (path.next()) {
        options.language().operation().meter().pass(document.length());
        Doc one = new DocWriter().open(operator.name()).copy(path).close().build();
        document = ifViable(document, one, context).orElse(document);
      }
    }
    return document;
  }

  private Optional<Doc> ifViable(Doc old, Doc operators, UpdateContext context) {
    try {
      return Optional.of(Update.parse(Value.of(operators), options).apply(old, context));
    } catch (TapdbException refused) {
      if (refused.code() != ErrorCode.PATH_NOT_VIABLE) {
        throw refused;
      }
      return Optional.empty();
    }
  }

  @Override
  public boolean isReplacement() {
    return logged.isEmpty() || logged.has(DocumentRules.ID) || !logged.firstName().startsWith("$");
  }

  @Override
  public Doc diff(Doc before, Doc after) {
    return isReplacement() || before.sameBytes(after) ? null : DocDiff.between(before, after);
  }

  @Override
  public boolean needsMatchedIndex() {
    return false;
  }
}
