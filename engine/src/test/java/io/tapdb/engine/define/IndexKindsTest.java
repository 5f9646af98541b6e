// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.KeyReader;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexKeys;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.write.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Partial, hashed and wildcard indexes: their specifications, their keys and their constraints. */
class IndexKindsTest {
  private final TestEngine engine = new TestEngine();

  @Test
  void specificationsAreStoredAsGivenAndAcceptedAgain() {
    for (String[] row :
        table(
            """
            {key: {a: "hashed"}} | {v: 2, key: {a: "hashed"}, name: "a_hashed"}
            {key: {_id: "hashed"}} | {v: 2, key: {_id: "hashed"}, name: "_id_hashed"}
            {key: {a: -1, b: "hashed"}, sparse: true} | {v: 2, key: {a: -1, b: "hashed"}, name: "a_-1_b_hashed", sparse: true}
            {key: {"$**": 1}} | {v: 2, key: {"$**": 1}, name: "$**_1"}
            {key: {t: 1, "a.$**": -1}, hidden: true} | {v: 2, key: {t: 1, "a.$**": -1}, name: "t_1_a.$**_-1", hidden: true}
            {key: {"$**": 1}, wildcardProjection: {a: {b: 1}, _id: 0}} | {v: 2, key: {"$**": 1}, name: "$**_1", wildcardProjection: {a: {b: 1}, _id: 0}}
            {key: {a: 1}, partialFilterExpression: {b: {$gt: 1}}, unique: true} | {v: 2, key: {a: 1}, name: "a_1", partialFilterExpression: {b: {$gt: 1}}, unique: true}
            {key: {"owner.$id": 1}} | {v: 2, key: {"owner.$id": 1}, name: "owner.$id_1"}
            """)) {
      Doc stored = IndexSpecs.check(Json.parse(row[0]));
      assertThat(stored.toString()).isEqualTo(Json.parse(row[1]).toString());
      assertThat(IndexSpecs.check(stored).toString()).isEqualTo(stored.toString());
    }
  }

  @Test
  void malformedSpecificationsAreRefusedWithTheirReason() {
    for (String[] row :
        table(
            """
            {key: {a: "hashed"}, unique: true} | 16764 | cannot guarantee uniqueness
            {key: {a: "hashed", b: "hashed"}} | 31303 | A maximum of one index field
            {key: {a: "hashed", b: 0}} | 67 | numbers other than 0
            {key: {a: "hashed", "$**": 1}} | 67 | more than one index plugin
            {key: {"$**": "hashed"}} | 67 | illegal field name
            {key: {"$**": 0}} | 67 | numbers other than 0
            {key: {"$**.a": 1}} | 67 | illegal field name
            {key: {".$**": 1}} | 67 | empty field
            {key: {"$**": 1}, unique: true} | 67 | does not support the unique option
            {key: {"$**": 1}, sparse: true} | 67 | does not support the sparse option
            {key: {"$**": 1}, expireAfterSeconds: 1} | 67 | cannot be a TTL index
            {key: {a: "wildcard"}} | 7246202 | is written as
            {key: {"a.$**": 1, "b.$**": 1}} | 7246201 | only one wildcard field
            {key: {"a.$**": 1, "a.b": 1}} | 7246204 | covers 'a.b'
            {key: {"$**": 1, a: 1}} | 67 | requires a 'wildcardProjection'
            {key: {"$**": 1, a: 1}, wildcardProjection: {a: 1}} | 7246208 | covers 'a'
            {key: {"$**": 1, a: 1}, wildcardProjection: {b: 0}} | 7246209 | covers 'a'
            {key: {a: 1}, wildcardProjection: {a: 1}} | 2 | only allowed in a 'wildcard' index
            {key: {"a.$**": 1}, wildcardProjection: {a: 1}} | 9 | only allowed when
            {key: {"$**": 1}, wildcardProjection: {}} | 9 | can't be an empty object
            {key: {"$**": 1}, wildcardProjection: 1} | 14 | must be an object
            {key: {"$**": 1}, wildcardProjection: {a: "$b"}} | 51271 | only include or exclude
            {key: {"$**": 1}, wildcardProjection: {a: {$slice: 1}}} | 51271 | only include or exclude
            {key: {"$**": 1}, wildcardProjection: {"a.$id": 1}} | 51271 | only include or exclude
            {key: {"$**": 1}, wildcardProjection: {a: 1, b: 0}} | 31254 | exclusion
            {key: {a: 1}, partialFilterExpression: 1} | 14 | must be an object
            {key: {a: 1}, partialFilterExpression: {a: {$ne: 1}}} | 67 | not supported in partial index
            {key: {a: 1}, partialFilterExpression: {a: {$exists: false}}} | 67 | not supported in partial index
            {key: {a: 1}, partialFilterExpression: {a: {$regex: "x"}}} | 67 | not supported in partial index
            {key: {a: 1}, partialFilterExpression: {$nor: [{a: 1}]}} | 67 | not supported in partial index
            {key: {a: 1}, partialFilterExpression: {$expr: "$a"}} | 224 | not supported in partial index
            {key: {a: 1}, partialFilterExpression: {a: {$foo: 1}}} | 2 | unknown operator
            {key: {a: 1}, partialFilterExpression: {a: 1, $or: [{b: 1}, {c: 1, $or: [{d: 1}, {e: 1}]}]}} | 67 | depth may not exceed 4
            {key: {a: 1}, partialFilterExpression: {a: 1}, sparse: true} | 67 | cannot mix
            {key: {_id: 1}, partialFilterExpression: {a: 1}} | 197 | not valid for an _id index
            """)) {
      String message =
          failsWith(Integer.parseInt(row[1]), row[0], () -> IndexSpecs.check(Json.parse(row[0])));
      assertThat(message).as(row[0]).contains(row[2]);
    }
  }

  @Test
  void indexesOnOneKeyMayDifferInTheirFilterOrProjection() {
    engine.createIndex("{key: {a: 1}}");
    engine.createIndex("{key: {a: 1}, name: 'p', partialFilterExpression: {b: 1, c: {$gt: 1}}}");
    engine.createIndex("{key: {a: 1}, name: 'q', partialFilterExpression: {b: 2}}");
    engine.createIndex("{key: {'$**': 1}}");
    engine.createIndex("{key: {'$**': 1}, name: 'w', wildcardProjection: {a: 1}}");
    String reordered =
        "{key: {a: 1}, name: 'r', partialFilterExpression: {c: {$gt: 1}, b: {$eq: 1}}}";
    assertThat(failsWith(85, reordered, () -> engine.createIndex(reordered))).endsWith("name: p");
    failsWith(
        86,
        "p",
        () -> engine.createIndex("{key: {a: 1}, name: 'p', partialFilterExpression: {b: 3}}"));
  }

  @Test
  void aPartialIndexIsUniqueOnlyAmongItsDocuments() {
    engine.insert("{_id: 1, a: 1}", "{_id: 2, a: 1}", "{_id: 3, a: 1, live: true}");
    engine.createIndex("{key: {a: 1}, unique: true, partialFilterExpression: {live: true}}");

    failsWith(
        11000, "enters", () -> engine.update("{_id: 1}", "{$set: {live: true}}", false, false));
    engine.update("{_id: 3}", "{$set: {live: false}}", false, false);
    engine.update("{_id: 1}", "{$set: {live: true}}", false, false);

    assertThat(engine.find("{a: 1, live: true}")).hasSize(1);
    assertThat(engine.find(TestEngine.query("{}").withHint(Value.of("a_1")))).hasSize(1);
    assertThat(engine.problems()).isEmpty();
  }

  @Test
  void aPartialFilterMayBeARegion() {
    String region = "at: {$geoWithin: {$box: [[0, 0], [5, 5]]}}";
    engine.insert("{_id: 1, a: 1, at: [1, 1]}", "{_id: 2, a: 1, at: [9, 9]}");
    engine.createIndex("{key: {a: 1}, unique: true, partialFilterExpression: {" + region + "}}");
    assertThat(engine.plan(TestEngine.query("{a: 1, " + region + "}"))).endsWith("IXSCAN a_1");
    assertThat(engine.find("{a: 1, " + region + "}")).hasSize(1);
    assertThat(engine.find("{a: 1}")).hasSize(2);
  }

  @Test
  void aTransactionSeesItsOwnKeysInEveryKind() {
    engine.createIndex("{key: {a: 'hashed'}}");
    engine.createIndex("{key: {'d.$**': 1}}");
    engine.createIndex("{key: {b: 1}, partialFilterExpression: {b: {$gt: 0}}}");
    Transaction open = engine.begin(SessionId.of(new UUID(1, 2)), 1);
    engine.in(open).insert("{_id: 1, a: 1, b: 1, d: {e: [1, 9]}}");
    for (String filter : List.of("{a: 1}", "{b: 1}", "{'d.e': {$gt: 5, $lt: 3}}")) {
      assertThat(engine.find(filter, ReadAt.in(open))).as(filter).hasSize(1);
      assertThat(engine.find(filter)).as(filter).isEmpty();
    }
    engine.in(null).commit(open);
    assertThat(engine.find("{'d.e': {$gt: 5, $lt: 3}}")).hasSize(1);
    assertThat(engine.problems()).isEmpty();
  }

  private static String keys(String spec, String document) {
    IndexEntry index = IndexEntry.of(IndexSpecs.check(Json.parse(spec)), 82, false);
    List<String> keys = new ArrayList<>();
    for (IndexKeys.Key key : index.keysOf(Json.parse(document)).keys()) {
      KeyReader values = new KeyReader(key.bytes(), key.types());
      keys.add(
          index.fields().stream()
              .map(field -> values.next(field.descending()).toString())
              .collect(Collectors.joining(" ")));
    }
    return String.join("; ", keys).replace("\"", "");
  }

  @Test
  void theKeysOfAHashedIndexAreThoseOfMongoDb() {
    String hashed = "{key: {a: 'hashed'}}";
    assertThat(keys(hashed, "{a: 'string to hash'}")).contains("763543691661428748");
    assertThat(keys(hashed, "{a: 42}"))
        .contains("-944302157085130861")
        .isEqualTo(keys(hashed, "{a: 42.9}"));
    assertThat(keys(hashed, "{}"))
        .contains("2338878944348059895")
        .isEqualTo(keys(hashed, "{a: null}"));
    assertThat(keys(hashed, "{a: {$numberDecimal: '3.5'}}")).isEqualTo(keys(hashed, "{a: 3.5}"));
  }

  @Test
  void documentsThatAnIndexCannotHoldAreRefused() {
    failsWith(16766, "hashed", () -> keys("{key: {'a.b': 'hashed'}}", "{a: [{b: 1}]}"));
    failsWith(16766, "beside", () -> keys("{key: {a: 'hashed', b: 1}}", "{a: 1, b: []}"));
    failsWith(7246301, "beside", () -> keys("{key: {a: 1, 'b.$**': 1}}", "{a: [1]}"));
    String huge = "{" + "n".repeat(1 << 20) + ": [" + "1, ".repeat(100) + "1]}";
    failsWith(201, "huge", () -> keys("{key: {'$**': 1}}", huge));
  }

  @Test
  void aWildcardIndexHasAKeyForEachLeaf() {
    for (String[] row :
        table(
            """
            {key: {"$**": 1}} | {_id: 1, a: 1, b: {c: "x", d: {}}} | a 1; b.c x; b.d {}
            {key: {"$**": 1}} | {a: [1, {b: 2}, [3], 1], "x.y": 1} | a 1; a [3]; a.b 2
            {key: {"a.$**": 1}} | {a: {b: 1}, ab: 2} | a.b 1
            {key: {"a.b.$**": 1}} | {a: [5, {b: 1, c: 2}]} | a.b 1
            {key: {"$**": 1}, wildcardProjection: {_id: 1}} | {_id: 1, a: 1} | _id 1
            {key: {"$**": 1}, wildcardProjection: {_id: 0}} | {_id: 1, a: 1} | a 1
            {key: {"$**": 1}, wildcardProjection: {_id: 1, "a.b": 0}} | {_id: 1, a: {b: 1}, c: 2} | _id 1; a {}; c 2
            {key: {t: 1, "a.$**": 1, u: 1}} | {t: 7, a: [1, 2]} | 7 a 1 null; 7 a 2 null
            """)) {
      assertThat(keys(row[0], row[1])).as(row[0] + row[1]).isEqualTo(row[2]);
    }
  }
}
