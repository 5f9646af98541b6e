// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryFixture;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.sort.CountingSpill;
import io.tapdb.testkit.Seeds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares window functions with formulas that look at the whole partition for every row. */
class WindowTwinTest {
  private static final List<String> ACCUMULATORS =
      """
      $sum: '$v'
      $count: {}
      $avg: '$v'
      $min: '$v'
      $max: '$v'
      $first: '$v'
      $last: '$v'
      $push: '$v'
      $addToSet: '$v'
      $stdDevPop: '$v'
      $stdDevSamp: '$v'
      $mergeObjects: {x: '$v'}
      $firstN: {input: '$v', n: 2}
      $lastN: {input: '$v', n: 2}
      $minN: {input: '$v', n: 2}
      $maxN: {input: '$v', n: 2}
      $top: {sortBy: {v: 1}, output: '$_id'}
      $bottom: {sortBy: {v: 1}, output: '$_id'}
      $topN: {sortBy: {v: 1}, output: '$_id', n: 2}
      $bottomN: {sortBy: {v: 1}, output: '$_id', n: 2}
      """
          .lines()
          .toList();

  private final PipelineFixture fixture = new PipelineFixture();

  /** The expected value for the row with an index in its sorted partition. */
  private interface Formula {
    Value at(List<Doc> partition, int index);
  }

  private record Window(boolean range, String lower, String upper) {
    static Window random(RandomGenerator random) {
      int lower = random.nextInt(-5, 4);
      return new Window(
          random.nextBoolean(), bound(lower, random), bound(lower + random.nextInt(7), random));
    }

    private static String bound(int distance, RandomGenerator random) {
      if (random.nextInt(4) == 0) {
        return "'unbounded'";
      }
      return distance == 0 && random.nextBoolean() ? "'current'" : Integer.toString(distance);
    }

    String text() {
      return ", window: {%s: [%s, %s]}".formatted(range ? "range" : "documents", lower, upper);
    }

    Formula over(Function<List<Doc>, Value> function) {
      return (rows, at) ->
          function.apply(
              IntStream.range(0, rows.size())
                  .filter(i -> beyond(lower, rows, at, i) >= 0 && beyond(upper, rows, at, i) <= 0)
                  .mapToObj(rows::get)
                  .toList());
    }

    private double beyond(String bound, List<Doc> rows, int at, int i) {
      return switch (bound) {
        case "'unbounded'" -> 0;
        case "'current'" -> i - at;
        default ->
            (range ? difference(rows.get(i), rows.get(at), "t") : i - at) - Integer.parseInt(bound);
      };
    }
  }

  private static double number(Doc row, String field) {
    return Numbers.toDouble(row.get(field));
  }

  private static double difference(Doc a, Doc b, String field) {
    return number(a, field) - number(b, field);
  }

  /** Rows with a partition p, a time t, any value v, a number y, and a number with gaps g. */
  private static List<Doc> rows(RandomGenerator random) {
    List<Doc> rows = new ArrayList<>();
    for (int i = random.nextInt(30); i > 0; i--) {
      int n = random.nextInt(-4, 5);
      List<Value> values =
          List.of(
              Value.MISSING,
              Value.NULL,
              Value.of("s"),
              Value.of(n),
              Value.of((long) n),
              Value.of(n / 10.0));
      rows.add(
          new DocWriter()
              .put("_id", i)
              .put("p", random.nextInt(2))
              .put("t", random.nextInt(15))
              .put("v", values.get(random.nextInt(6)))
              .put("y", random.nextDouble(-9, 9))
              .put("g", random.nextBoolean() ? Value.NULL : Value.of(n))
              .build());
    }
    return rows;
  }

  /** Runs all functions in one stage, with so little memory that it often spills. */
  private void compare(RandomGenerator random, String sortBy, Map<String, Formula> formulas) {
    List<String> calls = formulas.keySet().stream().sorted().toList();
    String fields =
        IntStream.range(0, calls.size())
            .mapToObj(i -> "r" + i + ": {" + calls.get(i) + "}")
            .collect(Collectors.joining(", "));
    List<Doc> input = rows(random);
    CountingSpill spill = new CountingSpill();
    Deque<Doc> output =
        new ArrayDeque<>(
            fixture.run(
                PipelineFixture.parse(
                    "[{$setWindowFields: {partitionBy: '$p', sortBy: {%s: 1}, output: {%s}}}]"
                        .formatted(sortBy, fields)),
                input,
                fixture.context(random.nextInt(2000), spill)));
    assertThat(spill.open()).isZero();
    assertThat(output).hasSameSizeAs(input);
    for (int key : List.of(0, 1)) {
      List<Doc> partition =
          input.stream()
              .filter(row -> row.get("p").int32() == key)
              .sorted(Comparator.comparingDouble(row -> number(row, sortBy)))
              .toList();
      for (int at = 0; at < partition.size(); at++) {
        Doc row = output.remove();
        assertThat(number(row, "_id")).isEqualTo(number(partition.get(at), "_id"));
        for (int i = 0; i < calls.size(); i++) {
          assertClose(calls.get(i), row.get("r" + i), formulas.get(calls.get(i)).at(partition, at));
        }
      }
    }
  }

  private static void assertClose(String call, Value actual, Value expected) {
    if (actual.isNumber() && expected.isNumber()) {
      assertThat(Numbers.toDouble(actual))
          .as(call)
          .isCloseTo(Numbers.toDouble(expected), within(1e-9));
    } else {
      assertThat(actual).as(call).hasToString(expected.toString());
    }
  }

  @Test
  void accumulatorsGiveWhatAGroupOfTheWindowGives() {
    Seeds.forEach(
        600,
        random -> {
          Map<String, Formula> formulas = new HashMap<>();
          for (int i = random.nextInt(1, 4); i > 0; i--) {
            String call = ACCUMULATORS.get(random.nextInt(ACCUMULATORS.size()));
            GroupFields group = new GroupFields();
            group.add("r", value("{" + call + "}"), QueryFixture.context());
            Window window = Window.random(random);
            formulas.put(call + window.text(), window.over(rows -> grouped(group, rows)));
          }
          compare(random, "t", formulas);
        });
  }

  private static Value grouped(GroupFields group, List<Doc> rows) {
    GroupFields.Folds folds = group.start();
    rows.forEach(
        row -> folds.add(row, new Variables(Operation.UNSTOPPABLE), Operation.UNSTOPPABLE));
    return folds.document(Value.NULL, Operation.UNSTOPPABLE).get("r");
  }

  @Test
  void functionsOfPointsFollowTheirFormulas() {
    Seeds.forEach(
        200,
        random -> {
          Window window = Window.random(random);
          compare(
              random,
              "t",
              Map.of(
                  "$derivative: {input: '$y'}" + window.text(), window.over(WindowTwinTest::slope),
                  "$integral: {input: '$y'}" + window.text(), window.over(WindowTwinTest::area),
                  "$covariancePop: ['$t', '$y']" + window.text(),
                      window.over(rows -> covariance(rows, rows.size())),
                  "$covarianceSamp: ['$t', '$y']" + window.text(),
                      window.over(rows -> covariance(rows, rows.size() - 1))));
        });
  }

  private static Value slope(List<Doc> rows) {
    double run = rows.isEmpty() ? 0 : difference(rows.getLast(), rows.getFirst(), "t");
    return run == 0 ? Value.NULL : Value.of(difference(rows.getLast(), rows.getFirst(), "y") / run);
  }

  private static Value area(List<Doc> rows) {
    double area = 0;
    for (int i = 1; i < rows.size(); i++) {
      double height = (number(rows.get(i), "y") + number(rows.get(i - 1), "y")) / 2;
      area += height * difference(rows.get(i), rows.get(i - 1), "t");
    }
    return rows.isEmpty() ? Value.NULL : Value.of(area);
  }

  private static Value covariance(List<Doc> rows, int divisor) {
    double t = rows.stream().mapToDouble(row -> number(row, "t")).average().orElse(0);
    double y = rows.stream().mapToDouble(row -> number(row, "y")).average().orElse(0);
    double sum =
        rows.stream().mapToDouble(row -> (number(row, "t") - t) * (number(row, "y") - y)).sum();
    return divisor < 1 ? Value.NULL : Value.of(sum / divisor);
  }

  @Test
  void functionsWithoutAWindowFollowTheirFormulas() {
    Seeds.forEach(
        200,
        random -> {
          int by = random.nextInt(-4, 5);
          compare(
              random,
              "t",
              Map.of(
                  "$rank: {}",
                  (rows, at) -> Value.of(1 + earlierTimes(rows, at).count()),
                  "$denseRank: {}",
                  (rows, at) -> Value.of(1 + earlierTimes(rows, at).distinct().count()),
                  "$documentNumber: {}",
                  (rows, at) -> Value.of(at + 1),
                  "$shift: {output: '$y', by: " + by + "}",
                  (rows, at) ->
                      at + by < 0 || at + by >= rows.size()
                          ? Value.NULL
                          : rows.get(at + by).get("y"),
                  "$expMovingAvg: {input: '$y', N: 4}",
                  WindowTwinTest::weighted));
          compare(
              random,
              "_id",
              Map.of(
                  "$locf: '$g'",
                  (rows, at) -> known(rows, at, -1).get("g"),
                  "$linearFill: '$g'",
                  WindowTwinTest::interpolated));
        });
  }

  private static IntStream earlierTimes(List<Doc> rows, int at) {
    return rows.stream()
        .mapToInt(row -> row.get("t").int32())
        .filter(t -> t < number(rows.get(at), "t"));
  }

  private static Value weighted(List<Doc> rows, int at) {
    return Value.of(
        IntStream.rangeClosed(0, at)
            .mapToDouble(i -> number(rows.get(i), "y") * (i == 0 ? 1 : 0.4) * Math.pow(0.6, at - i))
            .sum());
  }

  /** The nearest row in a direction that has no gap, or else the outermost. */
  private static Doc known(List<Doc> rows, int at, int direction) {
    int next = at + direction;
    return rows.get(at).get("g").isNumber() || next < 0 || next == rows.size()
        ? rows.get(at)
        : known(rows, next, direction);
  }

  private static Value interpolated(List<Doc> rows, int at) {
    Doc from = known(rows, at, -1);
    Doc to = known(rows, at, 1);
    if (rows.get(at).get("g").isNumber() || from.get("g").isNullish() || to.get("g").isNullish()) {
      return rows.get(at).get("g");
    }
    double share = difference(rows.get(at), from, "_id") / difference(to, from, "_id");
    return Value.of((1 - share) * number(from, "g") + share * number(to, "g"));
  }
}
