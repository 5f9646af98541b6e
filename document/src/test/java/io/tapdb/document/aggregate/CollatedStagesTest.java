// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import static io.tapdb.document.QueryFixture.table;
import static io.tapdb.document.QueryFixture.value;
import static io.tapdb.document.aggregate.PipelineFixture.documents;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.QueryFixture;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.collation.Collation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Filters, expressions, accumulators and stages in a pipeline that ignores case. */
class CollatedStagesTest {
  private static final String ROWS =
      "[{_id: 1, s: 'b'}, {_id: 2, s: 'A'}, {_id: 3, s: 'C'}, {_id: 4, s: 'a'}]";

  private final PipelineFixture fixture = new PipelineFixture().with("c", ROWS);

  private List<Doc> run(String stages, String input) {
    Collation collation = Collation.of(value("{locale: 'en', strength: 2}"));
    PipelineContext parsing =
        new PipelineContext(QueryFixture.context().withCollation(collation), Map.of());
    Pipeline pipeline = Pipeline.parse(value("[" + stages + "]"), parsing);
    return fixture.run(pipeline, documents(input), fixture.context(1 << 20, null));
  }

  /** Compares the values of a field in the results with an array. */
  private void gives(String stages, String input, String field, String expected) {
    List<String> found = new ArrayList<>();
    run(stages, input).forEach(row -> found.add(row.get(field).toString()));
    assertThat(value(found.toString())).as(stages).hasToString(value(expected).toString());
  }

  @Test
  void filters() {
    for (String[] row :
        table(
            """
            {s: 'a'} | [2, 4]
            {s: {$ne: 'a'}} | [1, 3]
            {s: {$gt: 'a', $lte: 'c'}} | [1, 3]
            {s: {$in: ['B', 'c']}} | [1, 3]
            {s: {$nin: ['B', 'c']}} | [2, 4]
            {s: {$all: ['a', 'A']}} | [2, 4]
            {s: {$regex: '^a'}} | [4]
            {$expr: {$eq: ['$s', 'a']}} | [2, 4]
            {$jsonSchema: {properties: {s: {enum: ['a']}}}} | [4]
            """)) {
      gives("{$match: " + row[0] + "}", ROWS, "_id", row[1]);
    }
    gives("{$match: {s: {$elemMatch: {t: ['X']}}}}", "[{_id: 1, s: [{t: ['x']}]}]", "_id", "[1]");
  }

  @Test
  void expressions() {
    for (String[] row :
        table(
            """
            {$cmp: ['a', 'B']} | -1
            {$lt: [{x: 'a'}, {x: 'B'}]} | true
            {$in: ['A', '$l']} | true
            {$indexOfArray: ['$l', 'c']} | 2
            {$setUnion: ['$l', ['B']]} | ['a', 'b', 'C']
            {$setIntersection: ['$l', ['B']]} | ['b']
            {$setDifference: ['$l', ['B']]} | ['a', 'C']
            {$setEquals: ['$l', ['A', 'B', 'c']]} | true
            {$setIsSubset: [['A'], '$l']} | true
            {$sortArray: {input: '$l', sortBy: -1}} | ['C', 'b', 'a']
            {$sortArray: {input: [{x: 'B'}, {x: 'a'}], sortBy: {x: 1}}} | [{x: 'a'}, {x: 'B'}]
            {$max: '$l'} | 'C'
            {$min: ['B', 'a']} | 'a'
            {$minN: {input: '$l', n: 2}} | ['a', 'b']
            {$maxN: {input: '$l', n: 1}} | ['C']
            {$strcasecmp: ['é', 'f']} | 1
            {$indexOfCP: ['a', 'A']} | -1
            """)) {
      gives("{$set: {v: " + row[0] + "}}", "[{l: ['b', 'a', 'C']}]", "v", "[" + row[1] + "]");
    }
  }

  @Test
  void accumulators() {
    for (String[] row :
        table(
            """
            {$max: '$s'} | 'C'
            {$addToSet: '$s'} | ['A', 'b', 'C']
            {$maxN: {input: '$s', n: 2}} | ['C', 'b']
            {$top: {sortBy: {s: -1}, output: '$_id'}} | 3
            {$bottomN: {sortBy: {s: 1}, output: '$_id', n: 2}} | [1, 3]
            """)) {
      gives("{$group: {_id: null, v: " + row[0] + "}}", ROWS, "v", "[" + row[1] + "]");
    }
  }

  @Test
  void stages() {
    for (String[] row :
        table(
            """
            {$sort: {s: 1}} | _id | [2, 4, 1, 3]
            {$group: {_id: {k: '$s'}, n: {$sum: 1}}} | n | [1, 2, 1]
            {$sortByCount: '$s'}, {$limit: 1} | _id | ['A']
            {$bucket: {groupBy: '$s', boundaries: ['a', 'B', 'd']}} | _id | ['a', 'B']
            {$bucketAuto: {groupBy: '$s', buckets: 4}} | count | [2, 1, 1]
            {$facet: {f: [{$match: {s: 'B'}}]}} | f | [[{_id: 1, s: 'b'}]]
            {$unionWith: {coll: 'c', pipeline: [{$match: {s: 'B'}}]}}, {$skip: 4} | _id | [1]
            {$lookup: {from: 'c', localField: 's', foreignField: 's', as: 'j'}}, \
            {$set: {j: '$j._id'}} | j | [[1], [2, 4], [3], [2, 4]]
            {$graphLookup: {from: 'c', startWith: '$s', connectFromField: 's', \
            connectToField: 's', as: 'j'}}, {$set: {j: {$size: '$j'}}} | j | [1, 2, 1, 2]
            {$setWindowFields: {partitionBy: '$s', output: {n: {$count: {}}}}} | n | [2, 2, 1, 1]
            {$setWindowFields: {sortBy: {s: 1}, output: {n: {$rank: {}}}}} | n | [1, 1, 3, 4]
            {$setWindowFields: {sortBy: {_id: 1}, output: {m: {$max: '$s', \
            window: {documents: [-1, 0]}}}}} | m | ['b', 'b', 'C', 'C']
            {$densify: {field: '_id', partitionByFields: ['s'], \
            range: {step: 1, bounds: 'partition'}}} | _id | [2, 3, 4, 1, 3]
            """)) {
      gives(row[0], ROWS, row[1], row[2]);
    }
    gives(
        "{$fill: {partitionByFields: ['s'], sortBy: {_id: 1}, output: {v: {method: 'locf'}}}}",
        "[{_id: 1, s: 'a', v: 7}, {_id: 2, s: 'A'}]",
        "v",
        "[7, 7]");
  }
}
