// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Distribution;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.Percentiles;
import io.tapdb.document.expression.Variables;
import java.util.Map;

/** {@code $percentile} and {@code $median} of a group. */
record PercentileAccumulator(Percentiles wanted, Operation operation) implements Accumulator {
  static void register(Map<String, Accumulators.Parser> parsers) {
    add(parsers, "$percentile", QueryErrorCode.GROUP_PERCENTILE_NOT_OBJECT);
    add(parsers, "$median", QueryErrorCode.GROUP_MEDIAN_NOT_OBJECT);
  }

  private static void add(
      Map<String, Accumulators.Parser> parsers, String name, QueryErrorCode notObject) {
    parsers.put(
        name,
        (argument, context) ->
            new PercentileAccumulator(
                Percentiles.parse(
                    name, argument, notObject, text -> ExpressionParser.parse(text, context)),
                context.operation()));
  }

  @Override
  public Fold start() {
    Distribution numbers = Distribution.bounded();
    return new Fold() {
      @Override
      public long add(Doc row, Variables variables) {
        long before = numbers.bytes();
        numbers.add(wanted.input().evaluate(row, variables));
        return numbers.bytes() - before;
      }

      @Override
      public void remove(Doc row, Variables variables) {
        numbers.remove(wanted.input().evaluate(row, variables));
      }

      @Override
      public Value result() {
        return wanted.of(numbers, new Variables(operation));
      }
    };
  }

  @Override
  public void addDependencies(Dependencies needed) {
    wanted.input().addDependencies(needed);
  }
}
