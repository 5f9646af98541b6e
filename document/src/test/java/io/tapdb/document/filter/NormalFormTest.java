// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import static io.tapdb.document.QueryFixture.context;
import static io.tapdb.document.QueryFixture.doc;
import static io.tapdb.document.QueryFixture.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NormalFormTest {
  private static final List<String> TESTS =
      List.of(
          "1",
          "1",
          "{$ne: 1}",
          "{$in: [1, 1]}",
          "{$nin: [1]}",
          "{$in: [1, null]}",
          "{$nin: [1, 2]}",
          "{$gte: 1}",
          "{$lte: 1}");

  private static Filter normal(Doc filter) {
    return NormalForm.of(Filters.parse(filter, context()), WorkMeter.NONE);
  }

  @Test
  void filtersHaveTheseForms() {
    for (String[] row :
        table(
            """
            {$or: [{a: 1}, {b: 2}, {a: /x/}, {a: {$in: [3, 4]}}]} | {$or: [{a: {$in: [1, 3, 4, /x/]}}, {b: {$eq: 2}}]}
            {$or: [{a: {$eq: /x/}}, {a: 1}]} | {$or: [{a: {$eq: /x/}}, {a: {$eq: 1}}]}
            {$and: [{}, {$or: [{a: 1}, {b: {$in: []}}]}]} | {a: {$eq: 1}}
            {a: 1, b: {$all: []}} | {$alwaysFalse: 1}
            {$or: [{a: 1}, {b: {$nin: []}}]} | {}
            {$expr: {$size: "$b"}, a: 1} | {$and: [{a: {$eq: 1}}, {$expr: {$size: "$b"}}]}
            {$or: [{a: 0, b: 1}, {$expr: {$size: "$b"}}, {a: {$lt: 5}}]} | {$or: [{a: {$lt: 5}}, {$expr: {$size: "$b"}}]}
            {$nor: [{$expr: {$size: "$b"}}, {a: 1}]} | {$and: [{a: {$not: {$eq: 1}}}, {$nor: [{$expr: {$size: "$b"}}]}]}
            {a: {$ne: 1}, $or: [{a: 1}, {b: 2}]} | {$and: [{a: {$not: {$eq: 1}}}, {b: {$eq: 2}}]}
            {$or: [{a: 1, b: 2}, {a: 1}]} | {a: {$eq: 1}}
            {$or: [{a: 1, b: 2}, {b: 2, a: 1}, {a: 1, b: 2, c: 3}]} | {$and: [{b: {$eq: 2}}, {a: {$eq: 1}}]}
            {a: 1, $or: [{a: 1}, {b: 2}]} | {a: {$eq: 1}}
            {a: 1, $or: [{a: {$lt: 5}}, {b: 2}]} | {a: {$eq: 1}}
            {$or: [{a: {$in: [1, 2]}}, {a: 1, b: 2}]} | {a: {$in: [1, 2]}}
            {$or: [{a: {$ne: 1}}, {a: {$nin: [1, 2]}, b: 2}]} | {a: {$not: {$eq: 1}}}
            {$and: [{$or: [{a: 1, b: 1}, {a: 1, c: 1}]}, {$or: [{a: 1}, {d: 1}]}]} | {$or: [{$and: [{a: {$eq: 1}}, {b: {$eq: 1}}]}, {$and: [{a: {$eq: 1}}, {c: {$eq: 1}}]}]}
            {a: {$all: [1, 1]}} | {a: {$eq: 1}}
            {$nor: [{a: {$ne: 1}}, {b: 2}]} | {$and: [{a: {$eq: 1}}, {b: {$not: {$eq: 2}}}]}
            {$nor: [{a: 1, b: 2}]} | {$or: [{a: {$not: {$eq: 1}}}, {b: {$not: {$eq: 2}}}]}
            {$expr: {$and: [{$eq: ["$a", 1]}, {$size: "$b"}]}} | {$and: [{$expr: {$eq: ["$a", 1]}}, {$expr: {$size: "$b"}}]}
            {$expr: {$and: [{$eq: ["$a", 1]}, {$eq: ["$a", 2]}]}} | {$alwaysFalse: 1}
            {$expr: {$or: [{$eq: ["$a", 1]}, {$size: "$b"}]}} | {$expr: {$or: [{$eq: ["$a", 1]}, {$size: "$b"}]}}
            """)) {
      assertThat(Filters.describe(normal(doc(row[0]))).toString())
          .as(row[0])
          .isEqualTo(doc(row[1]).toString());
    }
  }

  @Test
  void theCopiesOfNestedElementFiltersDoNotMultiply() {
    String nested = "{a: {$elemMatch: ".repeat(10) + "{$or: [{x: 1}, {y: 1}]}" + "}}".repeat(10);
    Doc filter = doc(nested);
    assertThat(Filters.describe(normal(filter)).length()).isLessThan(50 * filter.length());
  }

  @Test
  void theNormalFormMatchesWhatTheFilterMatches() {
    Seeds.forEach(
        1500,
        random -> {
          RandomQuery query = new RandomQuery(random);
          Doc filter =
              random.nextBoolean()
                  ? query.filter(3)
                  : new DocWriter().put("$expr", expression(query, random, 3)).build();
          Filter written = Filters.parse(filter, context());
          Filter normal = normal(filter);
          for (int i = 0; i < 20; i++) {
            Doc document = query.document(2);
            assertThat(normal.matches(document))
                .as("%s on %s", filter, document)
                .isEqualTo(written.matches(document));
          }
        });
  }

  /** Random filters seldom repeat a condition, which most rules need. */
  @Test
  void aFormulaOfFewConditionsKeepsItsTruthTable() {
    List<String> values = List.of("0", "1", "2", "null", "[0, 2]");
    List<Doc> documents = new ArrayList<>();
    for (String one : values) {
      for (String other : values) {
        values.forEach(
            last -> documents.add(doc("{f0: %s, f1: %s, f2: %s}".formatted(one, other, last))));
      }
    }
    Seeds.forEach(
        1500,
        random -> {
          Doc filter = doc(formula(random, 3));
          Filter written = Filters.parse(filter, context());
          Filter normal = normal(filter);
          for (Doc document : documents) {
            assertThat(normal.matches(document))
                .as("%s on %s", filter, document)
                .isEqualTo(written.matches(document));
          }
        });
  }

  private static String formula(RandomGenerator random, int depth) {
    if (depth == 0 || random.nextInt(5) == 0) {
      return "{f" + random.nextInt(3) + ": " + TESTS.get(random.nextInt(TESTS.size())) + "}";
    }
    String operator = List.of("$and", "$and", "$or", "$or", "$nor").get(random.nextInt(5));
    List<String> parts =
        IntStream.range(0, random.nextInt(2, 4)).mapToObj(i -> formula(random, depth - 1)).toList();
    return "{" + operator + ": " + parts + "}";
  }

  private static Doc expression(RandomQuery query, RandomGenerator random, int depth) {
    List<String> operators =
        List.of("$eq", "$ne", "$lt", "$lte", "$gt", "$gte", "$in", "$not", "$and", "$or");
    String operator = operators.get(random.nextInt(depth == 0 ? 7 : operators.size()));
    DocWriter writer = new DocWriter().openArray(operator);
    Value field = Value.of(List.of("$a", "$a", "$b", "$a.b").get(random.nextInt(4)));
    Value constant =
        random.nextInt(6) == 0
            ? Value.of("$$REMOVE")
            : Value.of(new DocWriter().put("$literal", query.value(1)).build());
    switch (operator) {
      case "$not" -> writer.add(expression(query, random, depth - 1));
      case "$and", "$or" ->
          IntStream.range(0, random.nextInt(4))
              .forEach(i -> writer.add(expression(query, random, depth - 1)));
      case "$in" ->
          writer.add(field).add(DocWriter.array().add(constant).add(Value.of(1)).buildArray());
      default -> {
        boolean mirrored = random.nextBoolean();
        writer.add(mirrored ? constant : field).add(mirrored ? field : constant);
      }
    }
    return writer.close().build();
  }
}
