// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.document.CountingOperation;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Json;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MergeRunTest {
  private static final String MATCHING = "{_id: 1, x: 10, y: 1}";
  private static final String OTHER = "{_id: 9, x: 90}";

  private final OutputFixture fixture = new OutputFixture();

  private void fill() {
    fixture.engine.insert("{_id: 1, b: 1, a: 1}", "{_id: 2, b: 2, a: 2}");
    fixture.engine.insertInto(OutputFixture.TARGET, MATCHING, OTHER);
  }

  /** Merges two rows, one of which has a match; shows the target and the error. */
  private static String merged(String options) {
    MergeRunTest test = new MergeRunTest();
    test.fill();
    String error = "";
    try {
      test.fixture.run("[{$merge: {into: 't', " + options + "}}]");
    } catch (TapdbException failed) {
      error = " " + failed.code().code();
    }
    return test.fixture.target() + error;
  }

  private static String target(String... documents) {
    StringBuilder all = new StringBuilder();
    for (String document : documents) {
      all.append(all.isEmpty() ? "" : ", ").append(Json.parse(document));
    }
    return "[" + all + "]";
  }

  private TapdbException failure(String pipeline) {
    TapdbException failure =
        catchThrowableOfType(TapdbException.class, () -> fixture.run(pipeline));
    assertThat(failure).as(pipeline).isNotNull();
    return failure;
  }

  @Test
  void whatIsParsedForEachRowIsChargedAndShortensThePortion() {
    for (int i = 0; i < 40; i++) {
      fixture.engine.insert(List.of(Json.parse("{_id: " + i + "}")));
    }
    String range = "{$range: [0, 30000]}";
    for (String options :
        List.of(
            "whenMatched: [{$set: {x: {$in: ['$x', " + range + "]}}}]",
            "let: {v: " + range + "}, whenMatched: [{$set: {x: 1}}]")) {
      CountingOperation operation = new CountingOperation();
      List<Long> charged = new ArrayList<>();
      fixture.beforeWrite = () -> charged.add(operation.memory().bytes());
      fixture.run("[{$merge: {into: 't', " + options + "}}]", operation);
      assertThat(charged).as(options).hasSizeGreaterThan(2);
      assertThat(charged.getFirst()).as(options).isBetween(4L << 20, 6L << 20);
    }
  }

  @Test
  void aRowThatLacksMemoryEndsTheRun() {
    fill();
    String range = "{$size: {$range: [0, {$multiply: ['$x', 100000]}]}}";
    String pipeline = "[{$merge: {into: 't', whenMatched: [{$set: {x: " + range + "}}]}}]";
    TapdbException failure =
        catchThrowableOfType(
            TapdbException.class, () -> fixture.run(pipeline, new CountingOperation(4 << 20)));
    assertThat(failure.code().code()).isEqualTo(146);
    assertThat(fixture.target()).hasToString(target(MATCHING, OTHER));
  }

  @Test
  void eachModeDoesWhatItSays() {
    // a new document gets its fields in the order of an upsert with $set
    String set = "{_id: 2, a: 2, b: 2}";
    String inserted = "{_id: 2, b: 2, a: 2}";
    String both = "{_id: 1, x: 10, y: 1, a: 1, b: 1}";
    String[][] expected = {
      {"whenMatched: 'merge'", target(both, set, OTHER)},
      {"whenMatched: 'merge', whenNotMatched: 'discard'", target(both, OTHER)},
      {"whenMatched: 'merge', whenNotMatched: 'fail'", target(both, OTHER) + " 13113"},
      {"whenMatched: 'replace'", target("{_id: 1, b: 1, a: 1}", inserted, OTHER)},
      {"whenMatched: 'replace', whenNotMatched: 'discard'", target("{_id: 1, b: 1, a: 1}", OTHER)},
      {
        "whenMatched: 'replace', whenNotMatched: 'fail'",
        target("{_id: 1, b: 1, a: 1}", OTHER) + " 13113"
      },
      {"whenMatched: 'keepExisting'", target(MATCHING, set, OTHER)},
      {"whenMatched: 'fail'", target(MATCHING, inserted, OTHER) + " 11000"},
      {
        "whenMatched: [{$set: {x: {$add: ['$x', '$$new.a', '$$hundred']}}}]",
        target("{_id: 1, x: 111, y: 1}", inserted, OTHER)
      },
      {
        "let: {v: '$a'}, whenMatched: [{$set: {x: '$$v'}}], whenNotMatched: 'discard'",
        target("{_id: 1, x: 1, y: 1}", OTHER)
      },
      {
        "whenMatched: [{$unset: 'y'}], whenNotMatched: 'fail'",
        target("{_id: 1, x: 10}", OTHER) + " 13113"
      },
    };
    for (String[] row : expected) {
      assertThat(merged(row[0])).as(row[0]).isEqualTo(row[1]);
    }
  }

  @Test
  void theTargetIsCreatedWithTheFirstDocument() {
    fixture.run("[{$merge: 't'}]");
    assertThat(fixture.engine.engine().listings().collectionsOf("test")).isEmpty();
    fixture.engine.insert("{_id: 1}", "{_id: 2}");
    fixture.run("[{$merge: 't'}]");
    assertThat(fixture.target()).hasSize(2);
    assertThat(fixture.merged).isEqualTo(2);
    assertThat(fixture.modified).isZero();
  }

  @Test
  void aCollectionCanBeMergedIntoItself() {
    for (int i = 0; i < 1200; i++) {
      fixture.engine.insert("{_id: " + i + ", n: 1}");
    }
    fixture.run(
        "[{$lookup: {from: 'c', pipeline: [{$count: 'c'}], as: 'all'}},"
            + " {$set: {_id: {$add: ['$_id', 1]}, all: {$first: '$all.c'}}}, {$merge: 'c'}]");
    assertThat(fixture.engine.find("{}")).hasSize(1201);
    assertThat(fixture.engine.find("{all: 1200}")).hasSize(1200);
  }

  @Test
  void otherFieldsNeedAUniqueIndex() {
    fill();
    assertThat(failure("[{$merge: {into: 't', on: 'x'}}]").code().code()).isEqualTo(51183);
    assertThat(failure("[{$merge: {into: 'none', on: ['_id', 'x']}}]").code().code())
        .isEqualTo(51183);
    fixture.engine.createIndex("{key: {a: 1, b: -1}, unique: true}");
    fixture.run("[{$unset: '_id'}, {$set: {n: 1}}, {$merge: {into: 'c', on: ['b', 'a']}}]");
    assertThat(fixture.engine.find("{n: 1}")).hasSize(2);
    assertThat(failure("[{$merge: {into: 'c', on: 'a'}}]").code().code()).isEqualTo(51183);
    fixture.run("[{$project: {_id: 0, m: 'x'}}, {$merge: {into: 'c', on: ['b', 'a']}}]");
    assertThat(fixture.engine.find("{m: 'x'}"))
        .as("rows without values match each other")
        .hasSize(1);
    fixture.engine.createIndex("{key: {k: 1}, unique: true, sparse: true}");
    assertThat(failure("[{$merge: {into: 'c', on: 'k'}}]").code().code()).isEqualTo(51132);
    assertThat(failure("[{$set: {a: [1]}}, {$merge: {into: 'c', on: ['b', 'a']}}]").code().code())
        .isEqualTo(51185);
  }

  @Test
  void errorsSayWhatWasMerged() {
    fill();
    TapdbException matched = failure("[{$merge: {into: 't', whenMatched: 'fail'}}]");
    assertThat(matched)
        .hasMessageStartingWith(
            "$merge with whenMatched: fail found an existing document with the same values for"
                + " the 'on' fields :: caused by :: E11000 duplicate key error");
    assertThat(matched.details().get("keyValue")).hasToString("{\"_id\": 1}");
    fixture.engine.createIndex("{key: {a: 1}, unique: true}");
    assertThat(failure("[{$set: {_id: {$add: ['$_id', 5]}}}, {$merge: 'c'}]"))
        .hasMessageStartingWith("$merge failed due to a DuplicateKey error :: caused by :: E11000");
    TapdbException moved =
        failure("[{$set: {_id: {$add: ['$_id', 5]}}}, {$merge: {into: 'c', on: 'a'}}]");
    assertThat(moved.code()).isEqualTo(ErrorCode.IMMUTABLE_FIELD);
    assertThat(moved).hasMessageStartingWith("$merge failed to update the matching document");
    assertThat(failure("[{$merge: {into: 't', whenMatched: [{$group: {_id: 1}}]}}]"))
        .hasMessage("$group is not allowed to be used within an update");
  }

  @Test
  void aCappedTargetKeepsItsLimit() {
    fixture.engine.create("{capped: true, size: 4096, max: 3}");
    fixture.run("[{$unionWith: {coll: 'c', pipeline: []}}, {$match: {}}, {$merge: {into: 'c'}}]");
    fixture.engine.insertInto(OutputFixture.TARGET, "{_id: 1}");
    for (int i = 1; i <= 5; i++) {
      fixture.engine.insert("{_id: " + i + "}");
    }
    assertThat(fixture.engine.find("{}")).hasSize(3);
    fixture.run("[{$set: {_id: {$add: ['$_id', 1]}}}, {$merge: 'c'}]");
    assertThat(fixture.engine.find("{}"))
        .containsExactly("{\"_id\": 4}", "{\"_id\": 5}", "{\"_id\": 6}");
  }
}
