// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.search;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.engine.search.Searches.assertRows;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryFixture;
import io.tapdb.document.Rows;
import io.tapdb.document.aggregate.Pipeline;
import io.tapdb.document.aggregate.PipelineContext;
import io.tapdb.document.aggregate.StageContext;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.io.FileSpill;
import io.tapdb.testkit.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code $meta} in projections, sorts and pipelines. */
class MetadataTest {
  private static final String TEA = "{$text: {$search: 'tea'}}";
  private static final String SCORE = "{$meta: 'textScore'}";

  private final Searches db =
      new Searches()
          .index("{s: 'text'}")
          .index("{n: -1}")
          .insert("{_id: 1, s: 'green tea', n: 5, a: [3, 2]}", "{_id: 2, s: 'tea', n: 6, a: [1]}");

  private List<Doc> afterSearch(String stages) {
    return db.aggregate("[{$match: " + TEA + "}, " + stages.replace("SCORE", SCORE) + "]");
  }

  @Test
  void aFindKeepsItsOtherFieldsUnlessItIncludesSome() {
    String sort = "{any: " + SCORE + ", n: 1}";
    assertRows(
        db.find(TEA, "{a: 0, n: " + SCORE + "}", sort),
        "{_id: 2, s: 'tea', n: 1.1}",
        "{_id: 1, s: 'green tea', n: 0.75}");
    assertRows(
        db.find(TEA, "{x: " + SCORE + ", n: 1, _id: 0}", sort),
        "{n: 6, x: 1.1}",
        "{n: 5, x: 0.75}");
    assertRows(db.find(TEA, "{_id: 1}", sort), "{_id: 2}", "{_id: 1}");
    assertThat(db.find(TEA, "{x: " + SCORE + "}", sort).getFirst().size()).isEqualTo(5);
    assertRows(afterSearch("{$project: {x: SCORE}}"), "{_id: 1, x: 0.75}", "{_id: 2, x: 1.1}");
  }

  @Test
  void keysAndRecordIdsTellHowADocumentWasFound() {
    String shown =
        "{_id: 1, i: {$meta: 'indexKey'}, r: {$meta: 'recordId'}, k: {$meta: 'sortKey'}}";
    assertRows(
        db.find("{n: {$gt: 0}}", shown, "{a: -1, missing: 1}"),
        "{_id: 1, i: {n: 5}, r: {$numberLong: '1'}, k: [3, null]}",
        "{_id: 2, i: {n: 6}, r: {$numberLong: '2'}, k: [1, null]}");
    assertRows(db.find("{s: 'tea'}", "{_id: 1, i: {$meta: 'indexKey'}}", "{}"), "{_id: 2}");
    assertRows(
        db.aggregate(
            "[{$match: {n: 6}}, {$project: {s: 1}}, {$replaceWith: {i: {$meta: 'indexKey'}}}]"),
        "{i: {n: 6}}");
    List<Doc> sampled = db.aggregate("[{$sample: {size: 2}}, {$project: {r: {$meta: 'randVal'}}}]");
    assertThat(sampled.get(1).get("r").float64()).isBetween(0.0, sampled.get(0).get("r").float64());
  }

  @Test
  void metadataOutlastsTheStagesThatKeepRowsApart() {
    for (String stage :
        List.of(
            "{$project: {_id: 1}}",
            "{$set: {x: 1}}, {$unset: 's'}",
            "{$replaceWith: {_id: '$_id'}}",
            "{$unwind: {path: '$a', includeArrayIndex: 'i'}}, {$match: {i: 0}}",
            "{$lookup: {from: 'c', localField: 'n', foreignField: 'n', as: 'x'}}",
            "{$lookup: {from: 'c', localField: 'n', foreignField: 'n', as: 'x'}}, {$unwind: '$x'}",
            "{$graphLookup: {from: 'c', startWith: 1, connectFromField: 'a', connectToField: 'n', as: 'x'}}",
            "{$redact: {$cond: [SCORE, '$$DESCEND', '$$PRUNE']}}",
            "{$setWindowFields: {sortBy: {x: SCORE}, output: {r: {$rank: {}}}}}",
            "{$sample: {size: 5}}",
            "{$sort: {n: -1}}, {$skip: 0}, {$limit: 5}")) {
      assertRows(
          afterSearch(stage + ", {$sort: {x: SCORE}}, {$project: {x: SCORE}}"),
          "{_id: 2, x: 1.1}",
          "{_id: 1, x: 0.75}");
    }
    assertRows(
        afterSearch("{$match: {$expr: {$gt: [SCORE, 1]}}}, {$project: {_id: 1}}"), "{_id: 2}");
    assertRows(
        afterSearch(
            "{$facet: {f: [{$group: {_id: 0, m: {$max: SCORE}, t: {$top: {sortBy: {x: SCORE}, output: '$n'}}}}]}}"),
        "{f: [{_id: 0, m: 1.1, t: 6}]}");
    assertRows(afterSearch("{$group: {_id: 0}}, {$set: {x: SCORE}}"), "{_id: 0}");
  }

  @Test
  void metadataNeverShowsAsAField() {
    assertRows(
        afterSearch("{$sort: {x: SCORE}}, {$limit: 1}, {$project: {all: '$$ROOT'}}"),
        "{_id: 2, all: {_id: 2, s: 'tea', n: 6, a: [1]}}");
  }

  @Test
  void whatAQueryDoesNotProduceIsAnError() {
    failsWith(40218, "a projection", () -> db.find("{}", "{x: " + SCORE + "}", "{}"));
    failsWith(40218, "a sort", () -> db.find("{}", "{}", "{x: " + SCORE + "}"));
    failsWith(
        40218, "a stage", () -> db.aggregate("[{$project: {n: 1}}, {$sort: {x: " + SCORE + "}}]"));
    failsWith(40218, "a distance", () -> afterSearch("{$set: {x: {$meta: 'geoNearDistance'}}}"));
    failsWith(2, "no sort", () -> db.find("{}", "{x: {$meta: 'sortKey'}}", "{}"));
    failsWith(17307, "no name", () -> afterSearch("{$set: {x: {$meta: 1}}}"));
    failsWith(17308, "unknown", () -> afterSearch("{$set: {x: {$meta: 'rank'}}}"));
  }

  @Test
  void metadataSurvivesTheDisk(@TempDir Path directory) {
    StageContext tight =
        new StageContext(
            Operation.UNSTOPPABLE, 2000, new FileSpill(directory), Seeds.random(), null);
    for (String stages :
        List.of(
            "{$sort: {_id: -1}}",
            "{$sample: {size: 1000}}",
            "{$setWindowFields: {output: {all: {$count: {}}}}}",
            "{$group: {_id: '$_id', x: {$first: SCORE}}}",
            "{$bucketAuto: {groupBy: '$_id', buckets: 300, output: {x: {$first: SCORE}}}}, {$set: {_id: '$_id.min'}}",
            "{$facet: {f: [{$project: {x: SCORE}}]}}, {$unwind: '$f'}, {$replaceWith: '$f'}")) {
      String text = "[" + stages + ", {$project: {x: {$ifNull: ['$x', SCORE]}}}]";
      Pipeline pipeline =
          Pipeline.parse(
              QueryFixture.value(text.replace("SCORE", SCORE)),
              new PipelineContext(QueryFixture.context(), Map.of()));
      int count = 0;
      try (Rows rows = pipeline.run(scoredById(300), tight)) {
        for (Doc row = rows.next(); row != null; row = rows.next(), count++) {
          assertThat(row.get("x")).as(stages).hasToString(row.get("_id").int32() + ".0");
        }
      }
      assertThat(count).isEqualTo(300);
    }
  }

  private static Rows scoredById(int count) {
    return new Rows() {
      private int id;

      @Override
      public Doc next() {
        Doc row = new DocWriter().put("_id", ++id).build();
        return id > count ? null : Metadata.TEXT_SCORE.attach(row, Value.of((double) id));
      }

      @Override
      public void close() {
        id = count;
      }
    };
  }

  @Test
  void aMatchTestsMetadataAndTheFilterOfAFindRefusesTo() {
    String second = "{$expr: {$eq: [{$meta: 'recordId'}, 2]}}";
    assertRows(db.aggregate("[{$match: " + second + "}, {$project: {_id: 1}}]"), "{_id: 2}");
    failsWith(40218, "text score", () -> db.aggregate("[{$match: {$expr: " + SCORE + "}}]"));
    failsWith(40218, "$match", () -> db.find(second, "{}", "{}"));
    assertThat(db.find("{$expr: {$not: '$metal'}}", "{}", "{}")).hasSize(2);
  }
}
