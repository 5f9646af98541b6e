// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** The registry of accumulators. */
final class Accumulators {
  /** Creates the accumulator of {@code {$name: argument}}. */
  interface Parser {
    Accumulator parse(Value argument, ParseContext context);
  }

  /** The parser of an accumulator whose argument is one expression. */
  private record Unary(Function<Collation, ValueAccumulator.ValueFold> folds) implements Parser {
    @Override
    public Accumulator parse(Value argument, ParseContext context) {
      return new ValueAccumulator(
          ExpressionParser.parse(argument, context), () -> folds.apply(context.collation()));
    }
  }

  static final Map<String, Parser> BY_NAME = all();

  private Accumulators() {}

  /** The operand of an accumulator in a group, where an array is the list of operands. */
  static Value operand(String name, Value argument) {
    if (argument.isArray()
        && (argument.doc().size() != 1 || !(BY_NAME.get(name) instanceof Unary))) {
      throw new TapdbException(
          QueryErrorCode.ACCUMULATOR_NOT_UNARY, "The " + name + " accumulator is a unary operator");
    }
    return argument.isArray() ? argument.doc().get("0") : argument;
  }

  private static Map<String, Parser> all() {
    Map<String, Parser> parsers = new HashMap<>();
    unary(parsers, "$sum", SumFold::new);
    unary(parsers, "$avg", AverageFold::new);
    comparing(parsers, "$min", collation -> new MinMaxFold(-1, collation));
    comparing(parsers, "$max", collation -> new MinMaxFold(1, collation));
    unary(parsers, "$first", () -> new FirstLastFold(true));
    unary(parsers, "$last", () -> new FirstLastFold(false));
    unary(parsers, "$push", PushFold::new);
    comparing(parsers, "$addToSet", SetFold::new);
    unary(parsers, "$concatArrays", () -> new ElementsFold("$concatArrays", new PushFold()));
    comparing(parsers, "$setUnion", order -> new ElementsFold("$setUnion", new SetFold(order)));
    unary(parsers, "$stdDevPop", () -> new DeviationFold(false));
    unary(parsers, "$stdDevSamp", () -> new DeviationFold(true));
    unary(parsers, "$mergeObjects", MergeFold::new);
    parsers.put("$count", Accumulators::count);
    parsers.put(ScriptAccumulator.NAME, ScriptAccumulator::parse);
    parsers.put(ReduceFold.NAME, ReduceFold::parse);
    PercentileAccumulator.register(parsers);
    for (FirstNLastN.Kind kind : FirstNLastN.Kind.values()) {
      parsers.put(
          kind.operator(), (argument, context) -> FirstNLastN.parse(kind, argument, context));
    }
    for (TopBottom.Kind kind : TopBottom.Kind.values()) {
      parsers.put(kind.operator(), (argument, context) -> TopBottom.parse(kind, argument, context));
    }
    return Map.copyOf(parsers);
  }

  private static void unary(
      Map<String, Parser> parsers, String name, Supplier<ValueAccumulator.ValueFold> folds) {
    comparing(parsers, name, collation -> folds.get());
  }

  private static void comparing(
      Map<String, Parser> parsers,
      String name,
      Function<Collation, ValueAccumulator.ValueFold> folds) {
    parsers.put(name, new Unary(folds));
  }

  private static Accumulator count(Value argument, ParseContext context) {
    if (!argument.isDocument() || !argument.doc().isEmpty()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH, "$count takes no arguments, i.e. $count:{}");
    }
    return new ValueAccumulator(ExpressionParser.parse(Value.of(1), context), SumFold::new);
  }
}
