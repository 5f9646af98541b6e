// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.definition;

import static io.tapdb.commands.TestNode.show;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Goal: a time series collection is defined, described and written as in MongoDB 8.0, or with fewer
 * restrictions.
 */
class TimeSeriesDefinitionsTest {
  private static final String SERIES = "timeseries: {timeField: 't', metaField: 'm'}";

  private final TestNode node = TestNode.start();

  @BeforeEach
  void fill() {
    node.ok("{create: 'c', " + SERIES + "}");
    node.fill("c", 1, 3, "t: {$date: #}, m: 'a', v: #");
    node.fill("plain", 3, 4, "t: {$date: #}, m: 'a', v: 0");
    // which turns the measurements into columns
    node.restart();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private String shown(String command) {
    return node.find(command).toString().replace("\"", "");
  }

  private String column(String command, String field) {
    return node.find(command).stream()
        .map(each -> each.get(field))
        .toList()
        .toString()
        .replace("\"", "");
  }

  private String values(String collection) {
    return column("{find: '" + collection + "', sort: {t: 1}}", "v");
  }

  private void write(String stages) {
    node.ok("{aggregate: 'plain', cursor: {}, pipeline: [" + stages + "]}");
  }

  @Test
  void anExpiryOfNaNOrANegativeFractionIsZero() {
    node.ok("{create: 'd', " + SERIES + ", expireAfterSeconds: {$numberDouble: 'NaN'}}");
    node.ok("{collMod: 'c', expireAfterSeconds: -0.9}");
    for (Doc each : node.find("{listCollections: 1, filter: {name: {$in: ['c', 'd']}}}")) {
      assertThat(each.get("options").doc().get("expireAfterSeconds").int64()).isZero();
    }
  }

  @Test
  void outTakesTheIdOrTheTimeAsItsMetaField() {
    for (String meta : List.of("_id", "t")) {
      String target = "of" + meta;
      write(
          "{$out: {db: 'test', coll: '"
              + target
              + "', timeseries: {timeField: 't', metaField: '"
              + meta
              + "'}}}");
      node.restart();
      assertThat(shown("{find: '" + target + "', sort: {t: 1}}"))
          .isEqualTo(shown("{find: 'plain', sort: {t: 1}}"));
      assertThat(node.find("{find: 'system.buckets." + target + "'}")).isNotEmpty();
    }
  }

  @Test
  void mistakesAreRefused() {
    // from 2038 on, not even the longest expiry reaches back before 1970
    node.clock().setDate(1_750_000_000_000L);
    Refusals.check(
        node,
        """
        40414 {create: 'd', timeseries: {}}
        72 {create: 'd', timeseries: {timeField: 'a.b'}}
        2 {create: 'd', timeseries: {timeField: '$**'}}
        2 {create: 'd', timeseries: {timeField: 't', metaField: '$m'}}
        20 {create: 'system.buckets.d'}
        20 {cloneCollectionAsCapped: 'plain', toCollection: 'system.buckets.d', size: 1000}
        73 {create: 'system.buckets.', timeseries: {timeField: 't'}}
        48 {create: 'system.buckets.plain', timeseries: {timeField: 't'}}
        72 {create: 'd', timeseries: {timeField: 't'}, expireAfterSeconds: 2147483647}
        72 {collMod: 'c', expireAfterSeconds: 2147483647}
        72 {collMod: 'c', expireAfterSeconds: -1.5}
        168 {find: 'c', tailable: true}
        5626500 {find: 'c', filter: {v: {$near: [0, 0]}}}
        5892921 {aggregate: 'c', cursor: {}, pipeline: [{$geoNear: {near: [0, 0], distanceField: 'd'}}]}
        72 {create: 'd', timeseries: {timeField: 't', metaField: 't'}}
        2 {create: 'd', timeseries: {timeField: 't', granularity: 'days'}}
        72 {create: 'd', timeseries: {timeField: 't', bucketMaxSpanSeconds: 60}}
        72 {create: 'd', timeseries: {timeField: 't', granularity: 'hours', bucketRoundingSeconds: 60}}
        72 {create: 'd', timeseries: {timeField: 't'}, capped: true, size: 1}
        72 {create: 'd', timeseries: {timeField: 't'}, storage: 'memory'}
        73 {create: 'system.js', timeseries: {timeField: 't'}}
        48 {create: 'c', timeseries: {timeField: 't'}}
        72 {collMod: 'c', timeseries: {bucketMaxSpanSeconds: 60, bucketRoundingSeconds: 60}}
        40415 {collMod: 'c', timeseries: {timeField: 'u'}}
        72 {collMod: 'c', allowDelete: false}
        72 {collMod: 'c', sources: ['plain']}
        72 {collMod: 'c', index: {name: 'm_1_t_1', prepareUnique: true}}
        166 {convertToCapped: 'c', size: 1000}
        72 {createIndexes: 'c', indexes: [{key: {_id: 1}, unique: true}]}
        72 {createIndexes: 'c', indexes: [{key: {v: 1}, sparse: true}]}
        72 {createIndexes: 'c', indexes: [{key: {m: 'text'}}]}
        67 {createIndexes: 'c', indexes: [{key: {v: 'hashed'}}]}
        72 {createIndexes: 'c', indexes: [{key: {t: 1}, expireAfterSeconds: 1}]}
        85 {createIndexes: 'c', indexes: [{key: {v: 1}, partialFilterExpression: {m: 1}, collation: {locale: 'de'}}]}
        85 {createIndexes: 'c', indexes: [{key: {m: 1, t: 1}, name: 'other'}]}
        7268700 {aggregate: 'c', cursor: {}, pipeline: [{$out: {db: 'test', coll: 'plain', timeseries: {timeField: 't'}}}]}
        7406103 {aggregate: 'plain', cursor: {}, pipeline: [{$out: {db: 'test', coll: 'c', timeseries: {timeField: 't'}}}]}
        2 {aggregate: 'plain', cursor: {}, pipeline: [{$unset: 't'}, {$out: 'c'}]}
        51183 {aggregate: 'plain', cursor: {}, pipeline: [{$merge: {into: 'c', on: 'v'}}]}
        11000 {aggregate: 'plain', cursor: {}, pipeline: [{$merge: {into: 'c', whenMatched: 'fail'}}]}
        """);
  }

  @Test
  void itIsListedWithItsGranularity() {
    node.ok("{collMod: 'c', timeseries: {granularity: 'minutes'}, cappedMax: 1}");
    assertThat(shown("{listCollections: 1, filter: {name: 'c'}}"))
        .isEqualTo(
            "[{name: c, type: timeseries, options: {timeseries: {timeField: t, metaField: m,"
                + " granularity: minutes, bucketMaxSpanSeconds: 86400}}, info: {readOnly: false}}]");
  }

  @Test
  void theStoredOrderIsNoIndexAndOneOnIdIsOrdinary() {
    assertThat(shown("{listIndexes: 'c'}")).isEqualTo("[{v: 2, key: {m: 1, t: 1}, name: m_1_t_1}]");
    assertThat(node.ok("{collStats: 'c'}").toString())
        .contains("\"totalIndexSize\": 0", "\"nindexes\": 1", "test.system.buckets.c");
    assertThat(show(node.ok("{collStats: 'system.buckets.c'}"), "count")).isEqualTo("3");
    node.ok("{dropIndexes: 'c', index: {m: 1, t: 1}}");
    node.ok("{createIndexes: 'c', indexes: [{key: {_id: 1}}, {key: {'m.x': 'hashed'}}]}");
    node.ok("{collMod: 'c', index: {keyPattern: {_id: 1}, hidden: true}}");
    node.fill("c", 1, 1, "t: {$date: 9}, v: 9");
    assertThat(column("{aggregate: 'c', cursor: {}, pipeline: [{$indexStats: {}}]}", "name"))
        .isEqualTo("[_id_1, m.x_hashed]");
    assertThat(show(node.ok("{dropIndexes: 'c', index: '*'}"), "nIndexesWas")).isEqualTo("2");
    assertThat(shown("{listIndexes: 'c'}")).isEqualTo("[]");
    assertThat(values("c")).isEqualTo("[1, 2, 3, 9]");
    assertThat(show(node.ok("{drop: 'c'}"), "nIndexesWas")).isEqualTo("0");
  }

  @ParameterizedTest
  @CsvSource({"false, '[1, 2, 3, 4, 7]', 2", "true, '[1, 2, 3, 4]', 1"})
  void aMeasurementWithoutADateCostsOnlyItselfUnlessTheBatchIsOrdered(
      boolean ordered, String stored, int errors) {
    Doc reply =
        node.run(
            "test",
            """
            {insert: 'c', documents: [{t: {$date: 4}, v: 4}, {v: 5}, {t: '2023-01-08', v: 6},
              {t: {$date: 7}, v: 7}], ordered: %s}"""
                .formatted(ordered));
    assertThat(reply.get("writeErrors").doc().documents())
        .hasSize(errors)
        .allSatisfy(
            error ->
                assertThat(error.without("index"))
                    .hasToString(
                        "{\"code\": 2, \"errmsg\": \"'t' must be present and contain a valid BSON UTC datetime value\"}"));
    assertThat(values("c")).isEqualTo(stored);
  }

  @Test
  void theFieldsOfANewMetaValueAreSorted() {
    node.fill(
        "c",
        7,
        7,
        "t: {$date: 0}, m: {é: 1, b: [2, [{z: 1, y: 2}]], ab: 1, a: 1}, v: {b: 1, a: 1}");
    assertThat(shown("{find: 'c', filter: {'m.a': 1}, projection: {t: 0}}"))
        .isEqualTo("[{_id: 7, m: {a: 1, ab: 1, b: [2, [{y: 2, z: 1}]], é: 1}, v: {b: 1, a: 1}}]");
  }

  @Test
  void anUpsertFindsWhatItHasAdded() {
    String upsert = "{findAndModify: 'c', upsert: true, new: true, query: {t: {$date: 9}, ";
    Refusals.check(node, "2 " + upsert + "m: {b: 1, a: 1}}, update: {$inc: {v: 1}}}");
    assertThat(node.ok(upsert + "v: 8}, update: {$set: {m: {b: 1, a: 1}}}}").toString())
        .contains("{\"a\": 1, \"b\": 1}");
    node.ok(upsert + "m: {a: 1, b: 1}}, update: {$inc: {v: 1}}}");

    assertThat(values("c")).isEqualTo("[1, 2, 3, 9]");
  }

  @Test
  void aMetaValueMustNotSwellBeyondADocumentAsAKey() {
    // each zero byte takes two there
    String zeros =
        "{$reduce: {input: {$range: [0, 23]}, initialValue: '\\u0000', in: {$concat: ['$$value', '$$value']}}}";
    Refusals.check(node, "10334 {findAndModify: 'c', update: [{$set: {m: " + zeros + "}}]}");
  }

  @Test
  void itsNameLeavesRoomForThatOfItsBuckets() {
    Refusals.check(node, "73 {create: '" + "n".repeat(236) + "', " + SERIES + "}");
    node.ok("{create: '" + "n".repeat(235) + "', " + SERIES + "}");
  }

  @Test
  void itsFieldsMayHaveNamesThatNoIndexCan() {
    node.ok("{create: 'system.buckets.d', timeseries: {timeField: '$t', metaField: ''}}");
    node.fill("d", 1, 3, "'$t': {$date: #}, '': #, v: #");
    node.restart();
    node.ok("{update: 'd', updates: [{q: {'': 2}, u: {$set: {v: 9}}}]}");

    assertThat(column("{find: 'd'}", "v")).isEqualTo("[1, 9, 3]");
    assertThat(node.find("{find: 'system.buckets.d'}")).hasSize(3);
    assertThat(shown("{listIndexes: 'd'}")).isEqualTo("[]");
    Refusals.check(node, "2 {aggregate: 'd', cursor: {}, pipeline: [{$merge: 'd'}]}");
  }

  @Test
  void outCreatesOneOrKeepsItsDefinition() {
    write("{$out: {db: 'test', coll: 'd', " + SERIES + "}}");
    node.ok("{createIndexes: 'd', indexes: [{key: {v: 1}}]}");
    write("{$set: {v: 5}}, {$out: 'd'}");
    assertThat(column("{listIndexes: 'd'}", "name")).isEqualTo("[m_1_t_1, v_1]");
    assertThat(values("d")).isEqualTo("[5, 5]");
  }

  @Test
  void mergeMatchesByIdOrByTime() {
    write("{$merge: 'c'}");
    assertThat(values("c")).isEqualTo("[1, 2, 0, 0]");
    write("{$project: {_id: 0, m: 1, t: 1, v: '$_id'}}, {$merge: {into: 'c', on: ['m', 't']}}");
    node.ok("{createIndexes: 'c', indexes: [{key: {_id: 1}}]}");
    write("{$project: {m: 'moved'}}, {$merge: 'c'}");
    assertThat(values("c")).isEqualTo("[1, 2, 3, 4]");
  }

  @Test
  void itCanBeValidatedAndRenamed() {
    node.ok("{collMod: 'c', validator: {v: {$gt: 0}}}");
    node.ok("admin", "{renameCollection: 'test.c', to: 'test.plain', dropTarget: true}");
    Refusals.check(node, "121 {insert: 'plain', documents: [{t: {$date: 0}, v: 0}]}");
    node.restart();
    assertThat(values("plain")).isEqualTo("[1, 2, 3]");
  }
}
