// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.QueryFixture.doc;
import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** {@code $setWindowFields}, {@code $fill} and {@code $densify} as parts of pipelines. */
class SeriesStagesTest {
  private final PipelineFixture fixture = new PipelineFixture().with("c", "[{n: 1}, {n: 2}]");

  @Test
  void windowsEndWithTheirPartition() {
    fixture.gives(
        """
        {$setWindowFields: {partitionBy: '$p', output: {c: {$count: {}}}}} | {p: 1}, {}, {p: 1.0}, {p: null} | {c: 2}, {p: null, c: 2}, {p: 1, c: 2}, {p: 1.0, c: 2}
        {$setWindowFields: {partitionBy: {k: {$mod: ['$n', 2]}}, sortBy: {n: -1}, output: {r: {$rank: {}}}}} | {n: 1}, {n: 2}, {n: 3} | {n: 2, r: 1}, {n: 3, r: 1}, {n: 1, r: 2}
        {$setWindowFields: {partitionBy: '$n', sortBy: {n: -1}, output: {}}} | {n: 2}, {n: 1} | {n: 1}, {n: 2}
        {$setWindowFields: {partitionBy: 'n', output: {n: {$sum: '$n'}, m: {$min: '$n'}}}} | {n: 2}, {n: 1} | {n: 3, m: 1}, {n: 3, m: 1}
        {$setWindowFields: {output: {'a.b': {$sum: 1}}}} | {a: [{c: 1}, 5]}, {a: 1} | {a: [{c: 1, b: 2}, {b: 2}]}, {a: {b: 2}}
        {$skip: 1}, {$setWindowFields: {output: {c: {$sum: 1}}}} | {} | none
        """);
  }

  @Test
  void gapsAreFilled() {
    fixture.gives(
        """
        {$fill: {output: {a: {value: '$b'}}}} | {b: 1}, {a: null, b: 2}, {a: 0} | {b: 1, a: 1}, {a: 2, b: 2}, {a: 0}
        {$fill: {sortBy: {t: 1}, output: {a: {method: 'linear'}, b: {value: 0}}}} | {t: 3, a: 4}, {t: 2}, {t: 1, a: 2} | {t: 1, a: 2, b: 0}, {t: 2, a: 3.0, b: 0}, {t: 3, a: 4, b: 0}
        {$fill: {partitionByFields: ['p.q'], output: {a: {method: 'locf'}}}} | {a: 1}, {p: {q: 1}}, {} | {a: 1}, {a: 1}, {p: {q: 1}, a: null}
        {$fill: {partitionBy: '$p', output: {a: {method: 'locf'}}}} | {a: 1}, {p: 1} | {a: 1}, {p: 1, a: null}
        {$densify: {field: 'n', range: {step: 2, bounds: 'full'}}} | {n: 6}, {x: 1}, {n: 1} | {x: 1}, {n: 1}, {n: 3}, {n: 5}, {n: 6}
        {$densify: {field: 'a.n', range: {step: 0.5, bounds: [0.0, 1.0]}}} | {a: {n: 7}} | {a: {n: 0.0}}, {a: {n: 0.5}}, {a: {n: 7}}
        {$densify: {field: 'n', range: {step: 1, bounds: [1, 1]}}} | {} | {}
        {$densify: {field: 'n', range: {step: 1, bounds: [0, 3]}}} | {n: 1.0} | {n: 0}, {n: 1.0}, {n: 2.0}
        {$skip: 1}, {$densify: {field: 'n', range: {step: 1, bounds: [0, 2]}}} | {} | {n: 0}, {n: 1}
        {$densify: {field: 'n', partitionByFields: ['p.q'], range: {step: 1, bounds: [0, 2]}}} | {n: 0, p: {q: 1, r: 2}} | {n: 0, p: {q: 1, r: 2}}, {p: {q: 1}, n: 1}
        {$densify: {field: 'd', range: {step: 1, unit: 'quarter', bounds: 'full'}}}, {$project: {m: {$month: '$d'}}} | {d: ISODate('2024-01-05T00:00:00Z')}, {d: ISODate('2024-08-01T00:00:00Z')} | {m: 1}, {m: 4}, {m: 7}, {m: 8}
        """);
  }

  @Test
  void filtersAndLimitsStayBehindThemAndTheyCanBeNested() {
    fixture.gives(
        """
        {$setWindowFields: {sortBy: {n: 1}, output: {r: {$rank: {}}}}}, {$match: {n: 2}} | {n: 1}, {n: 2} | {n: 2, r: 2}
        {$setWindowFields: {partitionBy: {p: '$p'}, output: {c: {$sum: 1}}}}, {$limit: 1} | {}, {} | {c: 2}
        {$densify: {field: 'n', range: {step: 1, bounds: 'full'}}}, {$match: {n: 2}} | {n: 1}, {n: 3} | {n: 2}
        {$fill: {output: {n: {value: 2}}}}, {$match: {n: 2}} | {n: 1}, {} | {n: 2}
        {$facet: {x: [{$densify: {field: 'n', range: {step: 1, bounds: [1, 3]}}}, {$fill: {output: {v: {method: 'locf'}}}}]}} | {n: 1, v: 5} | {x: [{n: 1, v: 5}, {n: 2, v: 5}]}
        {$lookup: {from: 'c', let: {k: '$k'}, pipeline: [{$setWindowFields: {partitionBy: '$$k', output: {n: {$sum: '$$k'}}}}], as: 'k'}} | {k: 1}, {k: 5} | {k: [{n: 2}, {n: 2}]}, {k: [{n: 10}, {n: 10}]}
        """);
  }

  @Test
  void theirSortIsPushedDownAndTheyNameWhatTheyRead() {
    for (String[] row :
        table(
            """
            {$setWindowFields: {partitionBy: '$p', sortBy: {t: -1}, output: {'o.x': {$top: {sortBy: {s: 1}, output: '$v'}}, l: {$locf: '$w'}}}} | {p: 1, t: -1} | [o, p, s, t, v, w]
            {$densify: {field: 'n', partitionByFields: ['p'], range: {step: 1, bounds: 'partition'}}} | {p: 1, n: 1} | [n, p]
            {$densify: {field: 'n', partitionByFields: ['p'], range: {step: 1, bounds: 'full'}}} | {n: 1} | [n, p]
            """)) {
      PushedDownFind find = PipelineFixture.parse("[" + row[0] + ", {$count: 'c'}]").findPart();
      assertThat(find.sort()).hasToString(doc(row[1]).toString());
      assertThat(find.needed()).hasToString(row[2]);
    }
  }

  @Test
  void malformedStagesAndUnfitValuesAreRefused() {
    for (String[] row :
        table(
            """
            $setWindowFields: 1 | 9
            $setWindowFields: {} | 40414
            $setWindowFields: {output: {}, x: 1} | 40415
            $setWindowFields: {output: 1} | 14
            $setWindowFields: {partitionBy: '$a', output: {}} | 14
            $setWindowFields: {partitionBy: [1], output: {}} | 14
            $setWindowFields: {output: {'a.b': {$sum: 1}, a: {$sum: 1}}} | 6307900
            $setWindowFields: {output: {r: {$rank: {}}}} | 5371602
            $setWindowFields: {output: {r: {$sum: 1, window: {documents: [0, 1]}}}} | 5339901
            $setWindowFields: {output: {r: {$sum: 1, window: {range: [0, 1]}}}} | 5339902
            $setWindowFields: {sortBy: {n: -1}, output: {r: {$sum: 1, window: {range: [0, 1]}}}} | 8947401
            $fill: {output: {n: 1}} | 6050200
            $fill: {output: {n: {value: 1, method: 'locf'}}} | 6050201
            $fill: {output: {n: {method: 'x'}}} | 6050202
            $fill: {output: {}} | 6050203
            $fill: {partitionBy: '$p', partitionByFields: ['p'], output: {n: {value: 1}}} | 6050204
            $fill: {output: {n: {method: 'linear'}}} | 605001
            $densify: {field: 'a', range: {step: 1, bounds: 'full'}} | 5733201
            $densify: {field: 'n', partitionByFields: ['n'], range: {step: 1, bounds: 'full'}} | 8993000
            $densify: {field: 'n.m', partitionByFields: ['n'], range: {step: 1, bounds: 'full'}} | 9554500
            """)) {
      refuses(row[0], row[1]);
    }
  }

  @Test
  void malformedRangesAreRefused() {
    for (String[] row :
        table(
            """
            step: 0, bounds: 'full' | 5733401
            step: 1, bounds: [2, 1] | 5733402
            step: 1, bounds: [1] | 5733403
            step: 1, bounds: 1 | 5733404
            step: 1, bounds: [{$date: 0}, /x/] | 5733405
            step: 1, bounds: [1, 'x'] | 5733406
            step: 1, bounds: 'partition' | 5733408
            step: 1, bounds: [1, 2], unit: 'day' | 5733409
            step: 1, bounds: [{$date: 0}, {$date: 1}] | 5733410
            step: 0.5, bounds: [1, 2] | 5876900
            step: 1, bounds: ['a', 'b'] | 5946800
            step: 1, bounds: 'all' | 5946802
            step: 1, bounds: 'full', unit: 'day' | 6053600
            step: 0.5, bounds: 'full', unit: 'day' | 6586400
            # a step that is too small to change the value
            step: 1.0, bounds: [1e300, 2e300] | 5897900
            """)) {
      refuses("$densify: {field: 'n', range: {" + row[0] + "}}", row[1]);
    }
  }

  private void refuses(String stage, String code) {
    failsWith(
        Integer.parseInt(code),
        stage,
        () -> fixture.run("[{" + stage + "}, {$count: 'c'}]", "[{n: 1, a: [1]}]"));
  }

  @Test
  void densifyAddsExactlyTheStepsThatAPartitionLacks() {
    Seeds.forEach(
        500,
        random -> {
          Map<String, TreeSet<Integer>> partitions = new HashMap<>();
          TreeSet<Integer> all = new TreeSet<>();
          List<Doc> expected = new ArrayList<>();
          for (int i = random.nextInt(10); i > 0; i--) {
            String partition =
                List.of("", "p: null,", "p: 1,", "p: [1],", "p: 2,").get(random.nextInt(5));
            int n = random.nextInt(-9, 10);
            all.add(n);
            partitions.computeIfAbsent(partition, key -> new TreeSet<>()).add(n);
            expected.add(doc("{%s n: %s, _id: %s}".formatted(partition, n, i)));
          }
          int step = random.nextInt(1, 4);
          int kind = random.nextInt(3);
          List<Doc> output =
              fixture.run(
                  "[{$densify: {field: 'n', partitionByFields: ['p'], range: {step: %s, bounds: %s}}}]"
                      .formatted(step, List.of("'full'", "'partition'", "[-4, 5]").get(kind)),
                  expected.toString());
          partitions.forEach(
              (partition, present) -> {
                TreeSet<Integer> span =
                    List.of(all, present, new TreeSet<>(List.of(-4, 4))).get(kind);
                for (int n = span.first(); n <= span.last(); n += step) {
                  if (!present.contains(n)) {
                    expected.add(doc("{%s n: %s}".formatted(partition, n)));
                  }
                }
              });
          assertThat(output.stream().map(Doc::toString).sorted().toList())
              .isEqualTo(expected.stream().map(Doc::toString).sorted().toList());
        });
  }

  @Test
  void schemasSeeTheRowsThatTheStageBeforeReturns() {
    fixture.gives(
        """
        {$setWindowFields: {partitionBy: {p: '$p'}, output: {c: {$sum: 1}}}}, {$match: {$jsonSchema: {required: ['c'], maxProperties: 1}}} | {}, {n: 1} | {c: 2}
        {$densify: {field: 'n', range: {step: 1, bounds: 'full'}}}, {$match: {$jsonSchema: {properties: {n: {enum: [2]}}}}} | {n: 1}, {n: 3} | {n: 2}
        {$fill: {output: {n: {value: 2}}}}, {$match: {$jsonSchema: {required: ['n']}}} | {} | {n: 2}
        """);
  }

  @Test
  void randomFiltersDrawForEachGeneratedRow() {
    for (String stages :
        List.of(
            "{$set: {n: {$range: [0, 400]}}}, {$unwind: '$n'}",
            "{$densify: {field: 'n', partitionByFields: ['p'], range: {step: 1, bounds: [0, 400]}}}")) {
      for (String filter : List.of("$sampleRate: 0.5", "$expr: {$lt: [{$rand: {}}, '$p']}")) {
        String pipeline = "[" + stages + ", {$match: {" + filter + "}}]";
        assertThat(fixture.run(pipeline, "[{n: 0, p: 0.5}]").size())
            .as(pipeline)
            .isBetween(120, 280);
      }
    }
  }

  @Test
  void aStepThatChangesNothingFailsBeforeItRepeatsARow() {
    String stages = "[{$densify: {field: 'n', range: {step: 1, bounds: 'full'}}}, {$limit: 2}]";
    for (String first : List.of("NaN", "-Infinity", "-1e17")) {
      failsWith(5897900, first, () -> fixture.run(stages, "[{n: " + first + "}, {n: 1}]"));
    }
  }
}
