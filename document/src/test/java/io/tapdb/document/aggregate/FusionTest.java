// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.sort.HeapSpill;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * {@code $rankFusion}, {@code $scoreFusion} and {@code $score}; the numbers are those of MongoDB
 * 8.3.
 */
class FusionTest {
  private static final String ROWS =
      "[{_id: 1, a: 3, b: 1}, {_id: 2, a: 1, b: 1}, {_id: 3, a: 2, b: 5}]";
  private static final String SCORED =
      "x: [{$score: {score: '$a'}}, {$limit: 2}], y: [{$score: {score: '$b'}}]";

  private final PipelineFixture fixture = new PipelineFixture();

  private static String ranks(String pipelines, String options) {
    return "{$rankFusion: {input: {pipelines: {" + pipelines + "}}" + options + "}}";
  }

  private static String scores(String pipelines, String normalization, String options) {
    return "{$scoreFusion: {input: {pipelines: {"
        + pipelines
        + "}, normalization: '"
        + normalization
        + "'}"
        + options
        + "}}";
  }

  /** Checks the results, as pairs of id and score. */
  private void gives(String stages, double... expected) {
    List<Doc> rows = fixture.run("[" + stages + "]", ROWS);
    assertThat(
            rows.stream()
                .flatMap(row -> List.of(row.get("_id"), Metadata.SCORE.of(row)).stream())
                .mapToDouble(Numbers::toDouble)
                .toArray())
        .as(stages)
        .containsExactly(expected);
  }

  @Test
  void equalKeysShareARankAndEqualScoresAreOrderedById() {
    gives(ranks("x: [{$sort: {b: 1}}]", ""), 1, 1 / 61.0, 2, 1 / 61.0, 3, 1 / 63.0);
    gives(ranks("x: [{$sort: {a: 1}}, {$skip: 1}]", ""), 3, 1 / 61.0, 1, 1 / 62.0);
    gives(
        ranks(
            "x: [{$sort: {a: -1}}, {$limit: 2}], y: [{$sort: {b: -1}}, {$limit: 1}]",
            ", combination: {weights: {x: 2}}"),
        3,
        2 / 62.0 + 1 / 61.0,
        1,
        2 / 61.0);
  }

  @Test
  void scoresAreNormalizedForEachInputAndMissingOnesCountZero() {
    gives(scores(SCORED, "none", ""), 3, 2.5, 1, 2, 2, 1);
    gives(scores(SCORED, "minMaxScaler", ", combination: {weights: {y: 3}}"), 3, 1.5, 1, 0.5, 2, 0);
    gives(
        scores(
            SCORED,
            "none",
            ", combination: {method: 'expression', expression: {$add: ['$$x', '$$y', '$_id']}}"),
        3,
        8,
        1,
        5,
        2,
        4);
  }

  @Test
  void aLaterFilterDoesNotChangeTheRangeOfScores() {
    gives(
        "{$score: {score: '$a', normalization: 'minMaxScaler', weight: 0.5}}, {$match: {a: {$gt: 1}}}",
        1,
        0.5,
        3,
        0.25);
    gives("{$score: {score: 0, normalization: 'sigmoid'}}, {$match: {a: 1}}", 2, 0.5);
  }

  @Test
  void detailsShowEachInput() {
    String shown = ", {$replaceWith: {$meta: 'scoreDetails'}}, {$project: {details: 1}}";
    fixture.gives(
        ranks(
                "y: [{$sort: {a: 1}}], x: [{$match: {a: 9}}, {$sort: {a: 1}}]",
                ", scoreDetails: true")
            + shown
            + " | {_id: 1} | {details: [{inputPipelineName: 'x', rank: 'NA'},"
            + " {inputPipelineName: 'y', rank: 1, weight: 1.0, details: []}]}");
    fixture.gives(
        scores(
                "x: [{$score: {score: 4}}]",
                "none",
                ", scoreDetails: true, combination: {weights: {x: 2}}")
            + shown
            + " | {_id: 1} | {details: [{inputPipelineName: 'x', inputPipelineRawScore: 4.0,"
            + " weight: 2.0, value: 8.0, details: []}]}");
  }

  @Test
  void scoresOutlastStagesAndSpills() {
    List<Doc> rows =
        IntStream.range(0, 300)
            .mapToObj(
                i -> new DocWriter().put("_id", i).put("a", i * 7 % 101).put("b", i % 13).build())
            .toList();
    Pipeline pipeline =
        PipelineFixture.parse(
            "["
                + scores(
                    "x: [{$score: {score: '$a', normalization: 'minMaxScaler'}}], y: [{$score: {score: '$b'}}]",
                    "sigmoid",
                    ", scoreDetails: true")
                + ", {$project: {b: 1}}, {$sort: {b: 1, s: {$meta: 'score'}}},"
                + " {$setWindowFields: {partitionBy: '$b', output: {all: {$sum: {$meta: 'score'}}}}},"
                + " {$set: {s: {$meta: 'score'}, d: {$meta: 'scoreDetails'}}}]");
    List<Doc> roomy = fixture.run(pipeline, rows, fixture.context(1 << 30, null));
    List<Doc> spilled = fixture.run(pipeline, rows, fixture.context(4096, new HeapSpill()));
    assertThat(roomy)
        .hasSize(300)
        .allMatch(row -> row.get("s").sameBytes(row.get("d").doc().get("value")));
    assertThat(spilled.toString()).isEqualTo(roomy.toString());
    failsWith(292, "no disk", () -> fixture.run(pipeline, rows, fixture.context(4096, null)));
    assertThat(fixture.heldBytes()).isZero();
  }

  @Test
  void mistakesHaveTheCodesOfMongoDb() {
    String sorted = "x: [{$sort: {a: 1}}]";
    Map<String, Integer> codes = new HashMap<>();
    for (String[] row :
        table(
            """
            x: [] | 9834300 | 9402503
            x: [{$match: {}}] | 9191100 | 9402500
            x: [{$sort: {a: 1}}, {$set: {a: 1}}] | 9191103 | 9402502
            x: [{$rankFusion: {}}] | 10473002 | 10473003
            x: [{$limit: 1}, {$rankFusion: {}}] | 10170100 | 10170100
            x: [{$none: 1}] | 40324 | 40324
            'x.y': [] | 16412 | 16412
            x: {} | 14 | 14
            """)) {
      codes.put(ranks(row[0], ""), Integer.valueOf(row[1]));
      codes.put(scores(row[0], "none", ""), Integer.valueOf(row[2]));
    }
    codes.put(ranks(SCORED, ""), 10614800);
    codes.put(ranks(sorted, ", combination: {weights: {x: -1}}"), 9460300);
    codes.put(ranks(sorted, ", combination: {weights: {y: 1}}"), 9967500);
    codes.put(ranks(sorted, "") + ", {$set: {d: {$meta: 'scoreDetails'}}}", 40218);
    codes.put(scores(SCORED, "none", ", combination: {method: 'expression'}"), 10017300);
    codes.put(scores(SCORED, "other", ""), 2);
    codes.put("{$score: {score: 1, weight: 2}}", 2);
    codes.put("{$score: {score: '$none'}}", 14);
    codes.forEach(
        (stages, code) -> failsWith(code, stages, () -> fixture.run("[" + stages + "]", ROWS)));
  }

  @Test
  void windowsScaleAndGroupsJoinArrays() {
    fixture.gives(
        """
        {$setWindowFields: {output: {a: {$minMaxScaler: {input: '$a', min: 10, max: 20}}}}} | {a: 3}, {a: 1}, {a: 2} | {a: 20.0}, {a: 10.0}, {a: 15.0}
        {$setWindowFields: {sortBy: {i: 1}, output: {a: {$minMaxScaler: {input: '$a'}, window: {documents: [-1, 0]}}}}}, {$unset: 'i'} | {i: 1, a: 3}, {i: 2, a: 1}, {i: 3, a: 2} | {a: 0}, {a: 0.0}, {a: 1.0}
        {$group: {_id: 0, c: {$concatArrays: '$a'}, u: {$setUnion: '$a'}}} | {a: [2, 1]}, {}, {a: [1]} | {_id: 0, c: [2, 1, 1], u: [1, 2]}
        """);
    failsWith(14, "null", () -> fixture.run("[{$group: {_id: 0, c: {$setUnion: null}}}]", "[{}]"));
  }
}
