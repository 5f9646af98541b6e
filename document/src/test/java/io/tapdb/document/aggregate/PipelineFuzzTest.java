// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.RandomOperators;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.sort.CountingSpill;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PipelineFuzzTest {
  private static final List<Value> VALID =
      List.of(
          value(
              "[{$match: {a: {$gt: 1}}}, {$group: {_id: '$b', n: {$sum: '$a'}, f: {$firstN: {input: '$c', n: 2}}}}, {$sort: {n: -1}}, {$limit: 3}]"),
          value(
              "[{$unwind: {path: '$a', includeArrayIndex: 'i', preserveNullAndEmptyArrays: true}}, {$project: {a: 1, x: {$add: ['$i', 1]}}}]"),
          value(
              "[{$lookup: {from: 'c', localField: 'a', foreignField: 'b', as: 'f'}}, {$addFields: {n: {$size: '$f'}}}]"),
          value(
              "[{$lookup: {from: 'c', let: {x: '$a'}, pipeline: [{$match: {$expr: {$eq: ['$a', '$$x']}}}], as: 'f'}}]"),
          value(
              "[{$facet: {x: [{$count: 'n'}], y: [{$sortByCount: '$a'}]}}, {$replaceRoot: {newRoot: {x: '$x'}}}]"),
          value(
              "[{$bucket: {groupBy: '$a', boundaries: [0, 5, 10], default: 'o', output: {t: {$top: {sortBy: {b: 1}, output: '$c'}}}}}]"),
          value(
              "[{$bucketAuto: {groupBy: '$a', buckets: 2, output: {s: {$addToSet: '$b'}, p: {$push: '$c'}}}}, {$skip: 1}]"),
          value(
              "[{$unionWith: {coll: 'c', pipeline: [{$sample: {size: 2}}]}}, {$unset: ['a', 'b.c']}, {$replaceWith: '$$ROOT'}]"),
          value("[{$redact: {$cond: [{$lt: ['$a', '$$ROOT.b']}, '$$PRUNE', '$$DESCEND']}}]"),
          value(
              "[{$graphLookup: {from: 'c', startWith: '$a', connectFromField: 'b', connectToField: 'c', as: 'f', depthField: 'd', maxDepth: 2}}]"),
          value(
              "[{$setWindowFields: {partitionBy: {p: '$a'}, sortBy: {b: 1}, output: {'c.r': {$rank: {}}, s: {$shift: {output: '$c', by: 1}}}}}]"),
          value(
              "[{$fill: {partitionByFields: ['a'], output: {b: {method: 'locf'}, c: {value: 1}}}}]"));

  private static Set<String> names() {
    Set<String> names = new HashSet<>(Stages.BY_NAME.keySet());
    names.addAll(Accumulators.BY_NAME.keySet());
    names.addAll(List.of("$add", "$gt", "$and", "$size", "$map", "$literal", "$mergeObjects"));
    return names;
  }

  private static boolean run(Value text, RandomOperators operators, RandomGenerator random) {
    List<Doc> input = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      input.add(operators.data());
    }
    return run(text, input, random);
  }

  private static boolean run(Value text, List<Doc> input, RandomGenerator random) {
    Operation operation = RandomOperators.impatient();
    int[] open = new int[1];
    StageContext context =
        new StageContext(
            operation,
            random.nextBoolean() ? 600 : 1 << 20,
            random.nextBoolean() ? null : new CountingSpill(),
            random,
            (name, pipeline) -> rows(input, open));
    try {
      Pipeline pipeline =
          Pipeline.parse(
              text, new PipelineContext(new ParseContext(operation, 0, random), Map.of()));
      pipeline.dependencies();
      pipeline.findPart();
      pipeline.describe();
      try (Rows rows = pipeline.run(rows(input, open), context)) {
        for (Doc row = rows.next(); row != null; row = rows.next()) {
          assertThat(BsonCheck.problem(row.bytes(), row.offset(), row.length(), 400))
              .as("%s", text)
              .isNull();
        }
      }
      return true;
    } catch (TapdbException refused) {
      assertThat(refused.getMessage()).isNotBlank();
      return false;
    } finally {
      assertThat(open[0]).as("rows left open by %s", text).isZero();
    }
  }

  private static Rows rows(List<Doc> documents, int[] open) {
    open[0]++;
    Rows rows = new ListRows(documents);
    return new Rows() {
      @Override
      public Doc next() {
        return rows.next();
      }

      @Override
      public void close() {
        open[0]--;
      }
    };
  }

  @Test
  void nothingButAnErrorWithACodeComesOfRandomPipelines() {
    Set<String> names = names();
    int[] accepted = new int[1];
    Seeds.forEach(
        3000,
        random -> {
          RandomOperators operators = new RandomOperators(random, names);
          for (int pipelines = 0; pipelines < 5; pipelines++) {
            DocWriter stages = DocWriter.array();
            for (int i = random.nextInt(1, 3); i > 0; i--) {
              stages.add(operators.document(5));
            }
            accepted[0] += run(stages.buildArray(), operators, random) ? 1 : 0;
          }
        });
    Seeds.assertCovered(accepted[0], 20);
  }

  @Test
  @Tag("full")
  void nothingButAnErrorWithACodeComesOfMutatedPipelines() {
    Set<String> names = names();
    int[] accepted = new int[1];
    Seeds.forEach(
        3000,
        random -> {
          RandomOperators operators = new RandomOperators(random, names);
          for (Value valid : VALID) {
            accepted[0] += run(operators.mutated(valid, 3), operators, random) ? 1 : 0;
          }
        });
    Seeds.assertCovered(accepted[0], 1000);
  }

  @Test
  @Tag("full")
  void nothingButAnErrorWithACodeComesOfSeriesOfExtremeNumbers() {
    Doc numbers =
        value(
"""
[0, -0.0, 1, 2.5, -1e308, 1e308, 5e-324, NaN, Infinity, -Infinity, 9223372036854775807, null,
 NumberDecimal('9E+6144'), NumberDecimal('1E-6176'), NumberDecimal('-0'), NumberDecimal('NaN'),
 NumberDecimal('-Infinity'), {$date: 9223372036854775807}, {$date: -9223372036854775807}]
""")
            .doc();
    List<Value> pipelines = new ArrayList<>();
"""
$avg: '$b', window: {range: [-1, 1]}
$min: '$b', window: {range: [-1, 1], unit: 'year'}
$stdDevSamp: '$b', window: {documents: [-1, 0]}
$covariancePop: ['$a', '$b'], window: {documents: [-1, 0]}
$integral: {input: '$b'}, window: {documents: [-1, 0]}
$derivative: {input: '$b'}, window: {documents: [-1, 0]}
$expMovingAvg: {input: '$b', alpha: 0.3}
$linearFill: '$b'
"""
        .lines()
        .forEach(
            call ->
                pipelines.add(
                    value("[{$setWindowFields: {sortBy: {a: 1}, output: {r: {" + call + "}}}}]")));
    for (String range :
        List.of("bounds: [0, 3]", "bounds: 'full'", "bounds: 'full', unit: 'month'")) {
      pipelines.add(
          value(
              "[{$densify: {field: 'a', partitionByFields: ['b'], range: {step: 1, "
                  + range
                  + "}}}, {$limit: 9}]"));
    }
    int[] accepted = new int[1];
    Seeds.forEach(
        200,
        random -> {
          RandomOperators operators = new RandomOperators(random, names());
          List<Doc> input = new ArrayList<>();
          for (int i = random.nextInt(1, 5); i > 0; i--) {
            input.add(
                new DocWriter()
                    .put("a", numbers.get("" + random.nextInt(numbers.size())))
                    .put("b", numbers.get("" + random.nextInt(numbers.size())))
                    .build());
          }
          for (Value valid : pipelines) {
            accepted[0] += run(valid, input, random) ? 1 : 0;
            run(operators.mutated(valid, 2), input, random);
          }
        });
    Seeds.assertCovered(accepted[0], 500);
  }
}
