// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.QueryFixture.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the optimizer moves, and that the stages give the same rows as when run one by one. */
class PipelineOptimizerTest {
  private static final String[] PATHS = {"a", "b", "x", "a.b", "x.b", "_id", "j", "a.0"};

  private final PipelineFixture fixture = new PipelineFixture();

  @Test
  void stagesMoveTowardsTheCollection() {
    for (String[] row :
        table(
            """
            {$project: {x: "$a"}}, {$match: {"x.b": 1}} | $match $project | "a.b"
            {$set: {x: "$a"}}, {$match: {$or: [{x: 1}, {b: 1}]}} | $match $addFields | "a"
            {$set: {x: "$a.b"}}, {$match: {x: 1}} | $addFields $match | "x"
            {$group: {_id: "$a"}}, {$match: {_id: {$gt: 1}}} | $match $group | "a"
            {$group: {_id: "$a"}}, {$match: {_id: {$type: "int"}}} | $group $match | "$a"
            {$set: {x: 1}}, {$sort: {a: 1}}, {$skip: 1}, {$limit: 2} | $sort $skip $limit $addFields | "limit": 3
            {$set: {a: 1}}, {$sort: {a: 1}}, {$limit: 2} | $addFields $sort | "a"
            {$lookup: {from: "o", localField: "a", foreignField: "a", as: "j"}}, {$limit: 2} | $limit $lookup | 2
            {$lookup: {from: "o", localField: "a", foreignField: "a", as: "j"}}, {$unwind: "$j"} | $lookup | unwinding
            """)) {
      List<Stage> stages = PipelineFixture.parse("[" + row[0] + "]").stages();
      assertThat(stages.stream().map(stage -> stage.describe().firstName()))
          .as(row[0])
          .containsExactly(row[1].split(" "));
      assertThat(
              stages
                  .getFirst()
                  .describe()
                  .toString()
                  .replaceAll("\\{\"\\$numberLong\": \"(\\d+)\"}", "$1"))
          .as(row[0])
          .contains(row[2]);
    }
  }

  private static String one(RandomGenerator random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static String value(RandomGenerator random) {
    return one(
        random,
        "0",
        "1",
        "1.0",
        "2",
        "null",
        "'s'",
        "[]",
        "[0, 1]",
        "[[1]]",
        "{b: 1}",
        "{b: [0, 2]}",
        "[{b: 1}, 2]",
        "[{b: 2}, {}]");
  }

  private static String documents(RandomGenerator random) {
    List<String> documents = new ArrayList<>();
    for (int id = 0; id < 12; id++) {
      String a = random.nextInt(5) == 0 ? "" : ", a: " + value(random);
      documents.add(
          "{_id: " + id + a + ", " + one(random, "b", "b", "x") + ": " + value(random) + "}");
    }
    return documents.toString();
  }

  private static String condition(RandomGenerator random) {
    String test =
        one(
            random,
            "%s",
            "%s",
            "{$gte: %s}",
            "{$ne: %s}",
            "{$in: [%s, 1]}",
            "{$exists: true}",
            "{$exists: false}",
            "{$type: 'int'}",
            "{$size: 2}");
    return "{'" + one(random, PATHS) + "': " + test.replace("%s", value(random)) + "}";
  }

  private static String stage(RandomGenerator random) {
    String path = one(random, PATHS);
    String field = one(random, "a", "b", "x", "j");
    return switch (random.nextInt(14)) {
      case 0, 1, 2 -> "{$match: " + condition(random) + "}";
      case 3 ->
          "{$match: {"
              + one(random, "$or", "$nor", "$and")
              + ": ["
              + condition(random)
              + ", "
              + condition(random)
              + "]}}";
      case 4 -> "{$project: {'" + one(random, "a", "a.b", "b") + "': 1, x: '$" + path + "'}}";
      case 5 -> "{$set: {'" + one(random, field, field, "a.c") + "': '$" + path + "'}}";
      case 6 -> "{$unset: '" + path + "'}";
      case 7 -> "{$sort: {'" + path + "': " + one(random, "1", "-1") + "}}";
      case 8, 9 ->
          "{" + one(random, "$limit", "$limit", "$skip") + ": " + random.nextInt(1, 7) + "}";
      case 10 -> "{$group: {_id: '$" + field + "', b: {$sum: 1}}}";
      case 11 ->
          "{$lookup: {from: 'o', localField: '"
              + field
              + "', foreignField: 'a', as: '"
              + one(random, "j", "j", "a.b")
              + "'}}";
      default ->
          "{$unwind: {path: '$"
              + one(random, "j", "j", "a", "a.b")
              + "'"
              + one(random, "", ", preserveNullAndEmptyArrays: true", ", includeArrayIndex: 'b'")
              + "}}";
    };
  }

  @Test
  void optimizingNeverChangesTheRows() {
    Seeds.forEach(
        1000,
        random -> {
          fixture.with("o", documents(random));
          String input = documents(random);
          List<String> stages =
              Stream.generate(() -> stage(random)).limit(random.nextInt(2, 6)).toList();
          String expected = input;
          for (String stage : stages) {
            expected = fixture.run("[" + stage + "]", expected).toString();
          }
          assertThat(fixture.run(stages.toString(), input).toString())
              .as("%s over %s", stages, input)
              .isEqualTo(expected);
        });
  }
}
