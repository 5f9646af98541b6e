// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import static io.tapdb.document.QueryFixture.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.ExaminedWork;
import io.tapdb.engine.TestEngine;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How many keys and documents pipelines examine, and that they give what a scan gives. */
class PipelineWorkTest {
  private static final Value NATURAL = Value.of(Json.parse("{$natural: 1}"));

  private final TestEngine engine = new TestEngine();

  @BeforeEach
  void fill() {
    List<String> groups = List.of("g: 0,", "g: 1,", "g: 2,", "g: null,", "");
    engine.insert(
        IntStream.range(0, 600)
            .mapToObj(
                i ->
                    Json.parse(
                        "{_id: %d, a: %d, %s at: %d, s: {x: %d}, t: [1, 2], u: %d}"
                            .formatted(i, i / 2, groups.get(i % 5), i, i / 2, i / 2)))
            .toList());
    for (String key : List.of("{a: 1}", "{g: 1, at: -1}", "{'s.x': 1}")) {
      engine.createIndex("{key: " + key + "}");
    }
  }

  /** Table rows: the stages, the number of results, the most keys, the most documents. */
  private void examines(String text) {
    for (String[] row : table(text)) {
      String stages = "[" + row[0] + "]";
      ExaminedWork work = new ExaminedWork();
      List<String> results = work.aggregate(engine, TestEngine.pipeline(stages, Value.MISSING));
      assertThat(results)
          .as(stages)
          .hasSize(Integer.parseInt(row[1]))
          .containsExactlyInAnyOrderElementsOf(engine.aggregate(stages, NATURAL));
      assertThat(work.keys).as("keys of " + stages).isLessThanOrEqualTo(Long.parseLong(row[2]));
      assertThat(work.documents).as(stages).isLessThanOrEqualTo(Long.parseLong(row[3]));
    }
  }

  @Test
  void aMatchOnAFieldBesideAJoinedOneUsesItsIndex() {
    engine.insert("{_id: 600, s: [{x: 7}]}");
    examines(
        """
        {$lookup: {from: "c", localField: "a", foreignField: "_id", as: "s.j"}}, {$match: {"s.x": 7}} | 2 | 6 | 6
        {$lookup: {from: "c", localField: "a", foreignField: "_id", as: "s.j"}}, {$unwind: "$s.j"}, {$match: {"s.x": 7}} | 2 | 6 | 6
        {$graphLookup: {from: "c", startWith: 1, connectFromField: "no", connectToField: "_id", as: "s.j"}}, {$match: {"s.x": 7}} | 2 | 6 | 6
        {$lookup: {from: "c", localField: "a", foreignField: "_id", as: "s.j"}}, {$match: {"s.x": {$ne: 7}}} | 599 | 601 | 1202
        """);
  }

  @Test
  void skippedDocumentsAreNotRead() {
    examines(
        """
        {$sort: {a: 1}}, {$skip: 500}, {$limit: 4} | 4 | 504 | 4
        {$sort: {a: 1}}, {$limit: 504}, {$skip: 500} | 4 | 504 | 4
        {$sort: {a: 1}}, {$skip: 100}, {$limit: 404}, {$skip: 400} | 4 | 504 | 4
        {$match: {a: {$gte: 0}}}, {$skip: 596} | 4 | 600 | 4
        {$lookup: {from: "c", localField: "a", foreignField: "_id", as: "j"}}, {$match: {$and: [{}, {a: {$gte: 0}}]}}, {$skip: 596} | 4 | 604 | 8
        {$sort: {a: 1}}, {$limit: 504}, {$match: {u: {$nin: []}}}, {$skip: 500} | 4 | 504 | 4
        {$limit: 4}, {$skip: 4} | 0 | 0 | 4
        {$skip: 596}, {$limit: 9223372036854775807} | 4 | 0 | 600
        {$sort: {g: 1, at: -1}}, {$skip: 300}, {$group: {_id: "$g", f: {$first: "$_id"}}} | 3 | 600 | 300
        {$limit: 1}, {$unionWith: {coll: "c", pipeline: [{$sort: {a: 1}}, {$skip: 596}]}} | 5 | 600 | 5
        """);
  }

  @Test
  void aLaterSortReadsNoDocumentsForItsNullsUnlessAStageShowsThem() {
    examines(
        """
        {$unionWith: "none"}, {$match: {g: null}}, {$sort: {g: 1}}, {$project: {_id: 0, at: 1}} | 240 | 241 | 0
        {$unionWith: "none"}, {$match: {g: null}}, {$sort: {g: 1}}, {$project: {_id: 0, g: 1}} | 240 | 241 | 240
        {$unionWith: "none"}, {$match: {g: null}}, {$sort: {g: 1}}, {$project: {_id: 0, at: {$type: "$g"}}} | 240 | 241 | 240
        """);
  }

  @Test
  void aUnionSortsKeysForALimitBehindOtherStages() {
    engine.createIndex("{key: {g: 1}}");
    examines(
        """
        {$match: {$or: [{g: {$gt: 0}}, {a: 1, u: 1}]}}, {$sort: {at: 1}}, {$unwind: "$t"}, {$limit: 4} | 4 | 245 | 10
        """);
  }

  @Test
  void aPartOfAnElemMatchPassesARedaction() {
    engine.insert(List.of(Json.parse("{_id: -1, s: [{x: 4, y: {}}]}")));
    examines("{$redact: '$$DESCEND'}, {$match: {s: {$elemMatch: {x: 4, y: {}}}}} | 1 | 4 | 3");
  }

  @Test
  void aFilterPassesRenamesGroupsAndRedactions() {
    examines(
        """
        {$redact: "$$DESCEND"}, {$match: {a: 4, u: {$ne: null}}} | 2 | 3 | 2
        {$redact: "$$DESCEND"}, {$match: {$or: [{a: 4, q: null}, {"s.x": 5}]}} | 4 | 6 | 4
        {$set: {k: "$a"}}, {$match: {$expr: {$eq: ["$k", 4]}}} | 2 | 3 | 2
        {$unwind: "$t"}, {$match: {$nor: [{a: {$ne: 4}}, {t: 1}]}} | 2 | 3 | 2
        {$set: {k: "$$ROOT.a"}}, {$match: {k: 4}} | 2 | 3 | 2
        {$set: {k: "$s.x"}}, {$match: {k: 4}} | 2 | 3 | 2
        {$project: {k: {z: "$a"}}}, {$match: {"k.z": 4}} | 2 | 3 | 2
        {$set: {k: 1}}, {$match: {$expr: {$and: [{$add: ["$k", 1]}, {$eq: ["$a", 4]}]}}} | 2 | 3 | 2
        {$unwind: "$t"}, {$match: {$expr: {$and: ["$t", {$or: [{$eq: ["$a", 5]}, {$and: [{$eq: ["$a", 4]}, {$type: "$a"}]}]}]}}} | 8 | 6 | 4
        {$unwind: "$t"}, {$match: {$expr: {$and: ["$t", {$or: [{$eq: ["$a", 5]}, {$type: "$a"}]}]}}} | 1200 | 0 | 600
        {$group: {_id: {k: "$a", g: "$g"}}}, {$match: {"_id.k": 4}} | 2 | 3 | 2
        {$group: {_id: "$s"}}, {$match: {"_id.x": 4}} | 1 | 3 | 2
        {$group: {_id: "$a", n: {$sum: 1}}}, {$match: {_id: null}} | 0 | 2 | 0
        {$group: {_id: "$a", n: {$sum: 1}}}, {$match: {$expr: {$eq: ["$_id", 4]}}} | 1 | 3 | 2
        """);
  }

  @Test
  void fieldsThatAStageReplacesAreNotRead() {
    String query = "{$match: {a: {$lt: 50}}}, ";
    examines(
        """
        %1$s{$set: {u: {$mod: ["$a", 2]}}}, {$sortByCount: "$u"}, {$sort: {_id: 1}} | 2 | 101 | 0
        %1$s{$facet: {f: [{$set: {u: "$a"}}, {$group: {_id: 0, m: {$max: "$u"}}}]}} | 1 | 101 | 0
        %1$s{$setWindowFields: {output: {n: {$count: {}}}}}, {$project: {_id: 0, n: 1}} | 100 | 101 | 0
        %1$s{$lookup: {from: "none", pipeline: [], as: "j"}}, {$group: {_id: "$j"}} | 1 | 101 | 0
        %1$s{$set: {u: {$add: ["$u", 1]}}}, {$group: {_id: "$u"}} | 50 | 101 | 100
        %1$s{$set: {"s.y": 1}}, {$group: {_id: "$s.x"}} | 50 | 101 | 100
        """
            .formatted(query));
  }

  @Test
  void aConditionThatVariablesChooseUsesItsIndex() {
    String join = "{$limit: 1}, {$lookup: {from: 'c', as: 'j', let: {x: 4, no: null}, pipeline:";
    for (String test :
        List.of(
            "{$cond: ['$$no', true, {$eq: ['$a', '$$x']}]}",
            "{$cond: {if: {$gt: ['$$x', 0]}, then: {$eq: ['$a', '$$x']}, else: true}}",
            "{$switch: {branches: [{case: '$$no', then: 1}, {case: '$$x', then: {$eq: ['$a', 4]}}]}}",
            "{$switch: {branches: [{case: '$$no', then: 1}], default: {$eq: ['$a', 4]}}}",
            "{$eq: ['$a', {$switch: {branches: [{case: '$$x', then: 4}], default: '$u'}}]}",
            "{$eq: ['$a', {$ifNull: ['$$no', '$$x', '$a']}]}",
            "{$or: ['$$no', {$in: ['$$x', [1]]}, {$isArray: '$$x'}, {$eq: ['$a', 4]}]}")) {
      examines(join + " [{$match: {$expr: " + test + "}}]}}, {$unwind: '$j'} | 2 | 3 | 3");
    }
  }

  @Test
  void aFilterEntersJoinsAndUnions() {
    String join = "{$limit: 1}, {$lookup: {from: 'c', as: 'j', %s}}, {$unwind: %s}, {$match: %s}";
    for (String form :
        List.of(
            "localField: 't', foreignField: 't'",
            "pipeline: [{$set: {k: 1}}]",
            "let: {t: '$t'}, pipeline: [{$match: {$expr: {$eq: ['$t', '$$t']}}}]")) {
      for (String unwind : List.of("'$j'", "{path: '$j', preserveNullAndEmptyArrays: true}")) {
        examines(join.formatted(form, unwind, "{'j.a': 4}") + " | 2 | 3 | 3");
        examines(join.formatted(form, unwind, "{$expr: {$eq: ['$j.a', 4]}}") + " | 2 | 3 | 3");
      }
    }
    examines(
        """
        {$unionWith: "c"}, {$match: {a: 4}} | 4 | 6 | 4
        {$unionWith: {coll: "c", pipeline: [{$unionWith: "c"}]}}, {$set: {k: "$a"}}, {$match: {k: 4}} | 6 | 9 | 6
        {$unionWith: "c"}, {$project: {a: 1, _id: 0}}, {$match: {a: 4}} | 4 | 6 | 0
        """);
  }

  @Test
  void aSortReachesItsIndex() {
    examines(
        """
        {$unwind: "$t"}, {$sort: {a: 1}}, {$limit: 4} | 4 | 3 | 3
        {$sort: {a: 1}}, {$unwind: "$t"}, {$sort: {a: 1}}, {$limit: 4} | 4 | 3 | 3
        {$setWindowFields: {partitionBy: "$g", sortBy: {at: -1}, output: {r: {$rank: {}}}}}, {$sort: {g: 1, at: -1}}, {$limit: 4} | 4 | 8 | 8
        {$setWindowFields: {sortBy: {a: 1}, output: {r: {$rank: {}}}}}, {$sort: {a: -1}}, {$limit: 2}, {$match: {a: 299}} | 2 | 600 | 600
        {$setWindowFields: {sortBy: {a: 1}, output: {a: {$sum: -1, window: {documents: ["unbounded", 0]}}}}}, {$sort: {a: 1}}, {$limit: 1}, {$match: {a: -600}} | 1 | 600 | 600
        {$densify: {field: "a", range: {step: 0.5, bounds: "full"}}}, {$sort: {a: 1}}, {$limit: 5} | 5 | 8 | 8
        {$sort: {u: -1}}, {$sort: {a: 1}}, {$limit: 4} | 4 | 4 | 4
        {$sort: {a: 1}}, {$limit: 400}, {$sort: {a: 1}}, {$limit: 4} | 4 | 4 | 4
        {$sort: {a: 1}}, {$replaceWith: "$s"}, {$skip: 500}, {$limit: 4} | 4 | 504 | 4
        {$lookup: {from: "c", localField: "a", foreignField: "_id", as: "j"}}, {$unwind: "$j"}, {$sort: {a: 1}}, {$limit: 4} | 4 | 8 | 8
        {$graphLookup: {from: "c", startWith: "$_id", connectFromField: "_id", connectToField: "_id", as: "j"}}, {$sort: {a: 1}}, {$limit: 4} | 4 | 8 | 8
        """);
  }

  @Test
  void aLimitBehindOtherStagesCountsInTheChoiceOfAPlan() {
    engine.createIndex("{key: {u: 1}}");
    String page =
        "{$match: {a: {$lt: %d}}}, {$sort: {u: -1}}, {$unwind: '$t'}, {$limit: 4} | 4 | %d | %d";
    for (int round = 0; round < 2; round++) {
      examines(page.formatted(2, 5, 4));
      examines(page.formatted(300, 3, 3));
    }
    examines(
        "{$match: {g: {$gte: 0}}}, {$sort: {at: 1}}, {$unwind: '$t'}, {$limit: 4} | 4 | 361 | 3");
    examines(
        "{$match: {a: {$gte: 200}}}, {$sort: {u: -1}}, {$unwind: '$t'}, {$skip: 398}, {$limit: 4}"
            + " | 2 | 201 | 200");
  }

  @Test
  void aJoinDoesNotReadTheSameAgainInEachBatch() {
    examines(
        """
        {$lookup: {from: "c", localField: "u", foreignField: "u", as: "j"}} | 600 | 0 | 1800
        {$lookup: {from: "c", localField: "none", foreignField: "u", as: "j"}} | 600 | 0 | 1800
        {$lookup: {from: "c", let: {a: "$a"}, pipeline: [{$match: {u: 3}}, {$set: {q: "$$a"}}], as: "j"}} | 600 | 0 | 1200
        {$lookup: {from: "c", let: {a: "$a"}, pipeline: [{$match: {u: 3}}, {$limit: 5}, {$match: {$expr: {$lt: ["$$a", 1]}}}, {$set: {q: 1}}], as: "j"}} | 600 | 0 | 1200
        {$lookup: {from: "c", pipeline: [{$match: {u: 3}}], as: "j"}}, {$unwind: "$j"} | 1200 | 0 | 1200
        {$limit: 6}, {$lookup: {from: "c", localField: "u", foreignField: "u", pipeline: [{$limit: 1}], as: "j"}} | 6 | 0 | 30
        """);
  }

  @Test
  void theFirstOrLastOfAGroupIsOneKey() {
    examines(
        """
        {$group: {_id: "$g", p: {$top: {sortBy: {g: 1, at: -1}, output: "$u"}}}} | 4 | 10 | 4
        {$group: {_id: "$g", p: {$top: {sortBy: {at: 1}, output: "$u"}}}} | 4 | 10 | 4
        {$group: {_id: "$g", p: {$bottom: {sortBy: {at: 1}, output: "$u"}}}} | 4 | 10 | 4
        {$group: {_id: {k: "$g"}, p: {$bottomN: {n: 1, sortBy: {at: -1}, output: "$u"}}}} | 4 | 10 | 4
        {$sort: {g: 1, at: -1}}, {$group: {_id: "$g", p: {$bottom: {sortBy: {at: -1}, output: "$u"}}}} | 4 | 10 | 4
        {$group: {_id: {k: "$g"}}} | 4 | 10 | 4
        {$sort: {g: 1, at: -1}}, {$group: {_id: "$g", p: {$lastN: {n: 1, input: "$u"}}}} | 4 | 10 | 4
        {$group: {_id: "$g", p: {$topN: {n: 2, sortBy: {at: 1}, output: "$u"}}}} | 4 | 0 | 600
        {$group: {_id: "$g", p: {$top: {sortBy: {u: 1}, output: "$u"}}}} | 4 | 0 | 600
        {$group: {_id: "$g", p: {$top: {sortBy: {at: 1}, output: "$u"}}, q: {$last: "$u"}}} | 4 | 0 | 600
        """);
  }

  @Test
  void aJoinThatFetchesTheSameDocumentsAgainAndAgainHoldsThem() {
    examines(
        """
        {$limit: 40}, {$lookup: {from: "c", localField: "g", foreignField: "g", as: "j"}}, {$project: {n: {$size: "$j"}}} | 40 | 900 | 1600
        """);
  }

  @Test
  void aJoinThatNeedsOnlyKeysBuildsNoTable() {
    examines(
        """
        {$limit: 20}, {$lookup: {from: "c", localField: "a", foreignField: "g", pipeline: [{$count: "n"}], as: "j"}} | 20 | 740 | 20
        """);
  }

  @Test
  void aSearchBeforeTheFirstVariableOfAJoinRunsOnce() {
    engine.insert(List.of(Json.parse("{_id: -1, w: 'tea'}"), Json.parse("{_id: -2, w: 'tea'}")));
    engine.createIndex("{key: {w: 'text'}}");
    String join =
        "[{$limit: 20}, {$lookup: {from: 'c', as: 'j', let: {a: '$a'}, pipeline: [{$match: {$text:"
            + " {$search: 'tea'}}}, %s]}}, {$match: {'j.1.s': {$gt: 0}}}]";
    ExaminedWork work = new ExaminedWork();
    String scoredBefore = join.formatted("{$set: {s: {$meta: 'textScore'}}}, {$set: {q: '$$a'}}");
    assertThat(work.aggregate(engine, TestEngine.pipeline(scoredBefore, Value.MISSING)))
        .hasSize(20);
    assertThat(work.documents).isLessThanOrEqualTo(22);
    String scoredAfter = join.formatted("{$set: {q: '$$a', s: {$meta: 'textScore'}}}");
    assertThat(engine.aggregate(scoredAfter, Value.MISSING)).hasSize(20);
  }
}
