// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ArrayExtremes;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Distribution;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.window.GroupFunction;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Offers the registered accumulators to windows. */
record WindowAccumulator(Accumulator accumulator, Ranking ranking, long removesUpTo)
    implements GroupFunction {
  /** Parses an accumulator; returns null if there is none of that name. */
  static GroupFunction parse(String name, Value argument, ParseContext context) {
    Accumulators.Parser parser = Accumulators.BY_NAME.get(name);
    if (parser == null || name.equals(ScriptAccumulator.NAME) || name.equals(ReduceFold.NAME)) {
      return null;
    }
    Accumulator accumulator = parser.parse(argument, context);
    if (accumulator instanceof SizedByKey sized) {
      throw sized.notConstant(QueryErrorCode.FEW_COUNT_NOT_WHOLE);
    }
    // both shortcuts evaluate the input of a row more than once
    return ExpressionText.varies(argument)
        ? new WindowAccumulator(accumulator, null, 0)
        : new WindowAccumulator(
            accumulator,
            ranking(name, argument, accumulator, context),
            accumulator instanceof PercentileAccumulator ? Distribution.MAX_EXACT : 0);
  }

  private static Ranking ranking(
      String name, Value argument, Accumulator accumulator, ParseContext context) {
    if (accumulator instanceof TopBottom ranked) {
      boolean bottom = name.startsWith("$bottom");
      return new Ranking(
          (row, variables) -> {
            variables.meter().pass(row.length());
            return ranked.pattern().keyOf(row);
          },
          ranked.count(),
          bottom,
          bottom ? Ties.LATER : Ties.EARLIER);
    }
    if (!(accumulator instanceof ValueAccumulator values)) {
      return null;
    }
    return switch (name) {
      case "$firstN", "$lastN" ->
          new Ranking(
              (row, variables) -> new byte[0],
              count(name, argument, context),
              false,
              name.equals("$lastN") ? Ties.LATER : Ties.EARLIER);
      case "$minN", "$maxN" ->
          new Ranking(
              keys(values, Value::isNullish, context),
              count(name, argument, context),
              name.equals("$maxN"),
              Ties.LATER);
      case "$addToSet" ->
          new Ranking(
              keys(values, Value::isMissing, context), Long.MAX_VALUE, false, Ties.ONLY_EARLIEST);
      default -> null;
    };
  }

  private static long count(String name, Value argument, ParseContext context) {
    return ArrayExtremes.count(
        ExpressionParser.parse(argument.doc().get("n"), context).constant(), name);
  }

  private static BiFunction<Doc, Variables, byte[]> keys(
      ValueAccumulator values, Predicate<Value> ignored, ParseContext context) {
    return (row, variables) -> {
      Value value = values.expression().evaluate(row, variables);
      return ignored.test(value) ? null : context.collation().keyOf(value);
    };
  }

  @Override
  public State start() {
    Accumulator.Fold fold = accumulator.start();
    return new State() {
      @Override
      public long add(Doc row, Variables variables) {
        return fold.add(row, variables);
      }

      @Override
      public void remove(Doc row, Variables variables) {
        fold.remove(row, variables);
      }

      @Override
      public Value result() {
        return fold.result();
      }
    };
  }

  @Override
  public void addDependencies(Dependencies needed) {
    accumulator.addDependencies(needed);
  }
}
