// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.window;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Fields;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.UtcUnit;
import io.tapdb.document.sort.SortPattern;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The parser of window functions; chooses how each is computed for its kind of window. */
public final class WindowFunctions {
  /** The accumulators whose state can take more rows after it has given a result. */
  private static final Set<String> CONTINUING =
      Set.of(
          ("$sum $count $avg $min $max $first $last $stdDevPop $stdDevSamp $addToSet $setUnion"
                  + " $firstN $lastN $minN $maxN $top $topN $bottom $bottomN $median $percentile")
              .split(" "));

  /** The accumulators that have a form from which values can be removed. */
  private static final Map<String, Function<ValueWindow.Input, Column>> SLIDING =
      Map.of(
          "$sum", input -> new SlidingSum(input, false),
          "$count", input -> new SlidingSum(input, false),
          "$avg", input -> new SlidingSum(input, true),
          "$min", input -> new SlidingExtreme(input, -1),
          "$max", input -> new SlidingExtreme(input, 1),
          "$first", input -> new EndValue(input, true, Value.NULL),
          "$last", input -> new EndValue(input, false, Value.NULL),
          "$stdDevPop", input -> new SlidingDeviation(input, false),
          "$stdDevSamp", input -> new SlidingDeviation(input, true));

  private final Doc call;
  private final String name;
  private final Value argument;
  private final SortPattern sortBy;
  private final ParseContext context;

  private WindowFunctions(Doc call, String name, SortPattern sortBy, ParseContext context) {
    this.call = call;
    this.name = name;
    this.argument = call.get(name);
    this.sortBy = sortBy;
    this.context = context;
  }

  /**
   * Parses {@code {$name: argument, window: …}}.
   *
   * @param sortBy null if the stage has none
   * @param accumulators parses an accumulator from its name and argument; gives null for other
   *     names
   */
  public static WindowFunction parse(
      Value call,
      SortPattern sortBy,
      ParseContext context,
      BiFunction<String, Value, GroupFunction> accumulators) {
    FieldCursor field = (call.isDocument() ? call.doc() : Doc.EMPTY).fields();
    while (field.next()) {
      if (field.nameStartsWith('$')) {
        return new WindowFunctions(call.doc(), field.name(), sortBy, context)
            .function(accumulators);
      }
    }
    throw Syntax.failed("each field of 'output' must be an object with a window function");
  }

  private WindowFunction function(BiFunction<String, Value, GroupFunction> accumulators) {
    return switch (name) {
      case "$rank" -> rank(Rank.Ties.LEAVE_GAPS);
      case "$denseRank" -> rank(Rank.Ties.COUNT_ONCE);
      case "$documentNumber" -> rank(Rank.Ties.DIFFER);
      case "$shift" -> shift();
      case "$derivative" -> {
        Syntax.require(call.has("window"), "$derivative requires a 'window'");
        yield calculus(Derivative::new);
      }
      case "$integral" -> calculus(Integral::new);
      case "$covariancePop" -> over(bounds(), argument, input -> new Covariance(input, false));
      case "$covarianceSamp" -> over(bounds(), argument, input -> new Covariance(input, true));
      case MinMaxScaler.NAME -> minMaxScaler(accumulators);
      case "$expMovingAvg" -> exponentialAverage();
      case "$locf" -> withoutWindow(argument, LastObservation::new);
      case "$linearFill" ->
          withoutWindow(points(QueryErrorCode.LINEAR_FILL_SORT, argument), LinearFill::new);
      default -> accumulator(accumulators);
    };
  }

  private Bounds bounds() {
    Syntax.fields(name, Value.of(call), name, "window");
    return Bounds.parse(call.get("window"), sortBy, context);
  }

  private WindowFunction over(
      Bounds bounds, Value input, Function<ValueWindow.Input, Column> columns) {
    Expression expression = ExpressionParser.parse(input, context);
    boolean random = ExpressionText.varies(input);
    return new WindowFunction(
        partition ->
            columns.apply(
                new ValueWindow.Input(partition, bounds, expression, random, context.collation())),
        expression::addDependencies);
  }

  private WindowFunction withoutWindow(
      Value input, BiFunction<Partition, Expression, Column> columns) {
    Syntax.fields(name, Value.of(call), name);
    Expression expression = ExpressionParser.parse(input, context);
    return new WindowFunction(
        partition -> columns.apply(partition, expression), expression::addDependencies);
  }

  private WindowFunction accumulator(BiFunction<String, Value, GroupFunction> accumulators) {
    Bounds bounds = bounds();
    boolean count = name.equals("$count");
    Syntax.require(!count || hasEmptyArgument(), "the argument of $count must be {}");
    if (bounds.slides() && SLIDING.containsKey(name)) {
      return over(bounds, count ? Value.of(1) : argument, SLIDING.get(name));
    }
    GroupFunction function = accumulators.apply(name, argument);
    Syntax.require(function != null, "unknown window function " + name);
    boolean continues = CONTINUING.contains(name);
    return new WindowFunction(
        partition -> new FoldWindow(partition, bounds, function, continues),
        function::addDependencies);
  }

  private WindowFunction rank(Rank.Ties ties) {
    if (call.size() != 1) {
      throw new TapdbException(
          QueryErrorCode.RANK_WITH_WINDOW, name + " takes no 'window' or other field");
    }
    if (!hasEmptyArgument()) {
      throw new TapdbException(
          QueryErrorCode.RANK_ARGUMENT, "the argument of " + name + " must be {}");
    }
    requireOneSortField(QueryErrorCode.RANK_SORT);
    return new WindowFunction(partition -> new Rank(partition, sortBy, ties), needed -> {});
  }

  private WindowFunction shift() {
    Syntax.fields(name, Value.of(call), name);
    Doc arguments = Syntax.fields(name, argument, "output", "by", "default");
    Syntax.require(sortBy != null, "$shift requires 'sortBy'");
    Syntax.require(Syntax.isInt(arguments.get("by")), "'by' of $shift must be a 32-bit integer");
    Value outside = ExpressionParser.parse(arguments.get("default"), context).constant();
    Syntax.require(outside != null, "'default' of $shift must be a constant");
    return over(
        Bounds.ofRow(arguments.get("by")),
        required(arguments, "output"),
        input -> new EndValue(input, false, outside));
  }

  private WindowFunction calculus(BiFunction<ValueWindow.Input, UtcUnit, Column> columns) {
    Doc arguments = Syntax.fields(name, argument, "input", "unit");
    Value points = points(ErrorCode.FAILED_TO_PARSE, required(arguments, "input"));
    UtcUnit unit = Syntax.unit(arguments);
    if (unit != null && unit.months() > 0) {
      throw new TapdbException(
          QueryErrorCode.WINDOW_UNIT_TOO_LONG, "the 'unit' of " + name + " must be at most a week");
    }
    return over(bounds(), points, input -> columns.apply(input, unit));
  }

  private WindowFunction minMaxScaler(BiFunction<String, Value, GroupFunction> accumulators) {
    Fields.of("output", call)
        .only(Set.of(name, "window")::contains)
        .typed(name, BsonTypes.DOCUMENT);
    MinMaxScaler scaler = MinMaxScaler.parse(argument.doc(), bounds(), context);
    Function<String, WindowFunction> extreme =
        operator -> {
          DocWriter other = new DocWriter().put(operator, argument.doc().get("input"));
          Value overWindow = Value.of(other.put("window", call.get("window")).build());
          return parse(overWindow, sortBy, context, accumulators);
        };
    return scaler.between(extreme.apply("$min"), extreme.apply("$max"));
  }

  private WindowFunction exponentialAverage() {
    Doc arguments = Syntax.fields(name, argument, "input", "N", "alpha");
    Syntax.require(sortBy != null, "$expMovingAvg requires 'sortBy'");
    BigDecimal weight = ExponentialAverage.weight(arguments);
    return withoutWindow(
        required(arguments, "input"),
        (partition, input) -> new ExponentialAverage(partition, input, weight));
  }

  /** The expression of the {@link Point} of a row: its sort field and the input. */
  private Value points(AnyErrorCode withoutSortField, Value input) {
    requireOneSortField(withoutSortField);
    return DocWriter.array()
        .add("$" + sortBy.parts().getFirst().path().text())
        .add(input)
        .buildArray();
  }

  private void requireOneSortField(AnyErrorCode code) {
    if (sortBy == null || sortBy.parts().size() != 1) {
      throw new TapdbException(code, name + " requires 'sortBy' with one field");
    }
  }

  private Value required(Doc arguments, String field) {
    Syntax.require(arguments.has(field), name + " requires '" + field + "'");
    return arguments.get(field);
  }

  private boolean hasEmptyArgument() {
    return argument.isDocument() && argument.doc().isEmpty();
  }
}
