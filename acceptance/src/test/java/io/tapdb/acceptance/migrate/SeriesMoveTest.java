// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.BsonValue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: every measurement and every change of one arrives, in and back, and for few reads. */
class SeriesMoveTest {
  private static final long DAY = 86_400_000;
  private static final long RECENT = 1_700_000_000_000L;

  @AutoClose private static Deployment old;
  @AutoClose private static Deployment tapdb;

  @BeforeAll
  static void startBoth(@TempDir Path directory) throws IOException {
    old = new Deployment(Deployment.otherProduct(), directory.resolve("old"), false);
    tapdb = new Deployment(Product.TAPDB, directory.resolve("new"), false);
    old.startSet(1);
    tapdb.startSet(1);
  }

  @BeforeEach
  void emptyBoth() {
    old.clear();
    tapdb.clear();
  }

  private static void create(String options) {
    old.run("{insert: 'items', documents: [{}]}");
    old.run("{create: 's', timeseries: {timeField: 't', metaField: 'm'}" + options + "}");
  }

  private static void insert(Deployment side, int count, IntFunction<String> measurement) {
    side.run(
        "{insert: 's', documents: "
            + IntStream.range(0, count).mapToObj(measurement).toList()
            + "}");
  }

  private static String at(long millis, String fields) {
    return "{t: {$date: " + millis + "}, " + fields + "}";
  }

  private static void insertFar(Deployment side, String meta) {
    List<Integer> years = List.of(-9000, 1, 1850, 1900, 2026, 2110, 2200, 9999);
    insert(
        side,
        years.size(),
        i -> at(LocalDate.of(years.get(i), 1, 1).toEpochDay() * DAY, "m: '" + meta + "'"));
  }

  private static void delete(Deployment side, String filter) {
    side.run("{delete: 's', deletes: [{q: " + filter + ", limit: 0}]}");
  }

  private static void assertArrives(SteppedMove move) {
    move.catchUp();
    Contents.assertEqual(old, tapdb);
  }

  @Test
  @Tag("release")
  void farDatesAreCopiedInRangesAfterARestart() throws IOException {
    create("");
    insertFar(old, "far");
    insert(old, 100_000, i -> at(RECENT + i, "m: 0"));
    old.set().process(0).kill();
    old.set().restart(0);
    old.set().primary();

    try (SteppedMove move = new SteppedMove(old, tapdb)) {
      assertArrives(move);
      assertThat(move.verified().differences()).isEmpty();
    }
  }

  @Test
  @Tag("full")
  void farDatesOddIdsAndMissingIdsChangeInAndBack() {
    create("");
    Stream.of("gone", "renamed", "gone later", "changed later")
        .forEach(meta -> insertFar(old, meta));
    List<String> ids = List.of("[1, 2]", "[]", "/a/", "{$a: 1}", "null");
    insert(old, 2 * ids.size(), i -> at(RECENT, "m: " + i % 2 + ", _id: " + ids.get(i / 2)));
    try (SteppedMove in = new SteppedMove(old, tapdb)) {
      delete(old, "{m: {$in: ['gone', 0]}}");
      old.run("{update: 's', updates: [{q: {m: 'renamed'}, u: {$set: {m: 2}}, multi: true}]}");
      insertFar(old, "new");
      assertArrives(in);

      try (SteppedMove back = in.reversed(tapdb, old)) {
        delete(tapdb, "{m: 'gone later'}");
        tapdb.run(
            "{update: 's', updates: [{q: {m: 'changed later'}, u: {$set: {v: 1}}, multi: true}]}");
        insertFar(tapdb, "newest");
        assertArrives(back);
        delete(tapdb, "{m: {$in: ['newest', 1]}}");
        assertArrives(back);
      }
    }
  }

  /** With MongoDB before 7.0, this rewrites open, full and compressed buckets. */
  @Test
  @Tag("full")
  void partsOfBucketsAreDeletedAndUpdatedOnTheWayBack() {
    create("");
    List<String> metas = List.of("m: {b: 1, a: 2}", "m: null", "v: 0");
    insert(old, 3300, i -> at(RECENT + i / 6, metas.get(i % 3)));
    try (SteppedMove in = new SteppedMove(old, tapdb);
        SteppedMove back = in.reversed(tapdb, old)) {
      insert(tapdb, 200, i -> at(RECENT + i, "n: " + i + ", m: " + i % 50));
      assertArrives(back);
      delete(tapdb, "{t: {$lt: {$date: " + (RECENT + 70) + "}}}");
      assertArrives(back);
      tapdb.run("{update: 's', updates: [{q: {n: 150}, u: {$set: {v: 1}}, multi: true}]}");
      tapdb.run("{delete: 's', deletes: [{q: {'m.a': 2}, limit: 1}]}");
      assertArrives(back);
    }
  }

  @Test
  @Tag("full")
  void lateMeasurementsShareTheirReads() {
    create("");
    try (SteppedMove move = new SteppedMove(old, tapdb)) {
      insert(old, 100, i -> at(RECENT - i * DAY, "m: 0"));
      long before = reads();
      move.catchUp();

      assertThat(reads() - before).isLessThan(100);
      assertArrives(move);
    }
  }

  private static long reads() {
    return Stream.of("find", "aggregate", "listCollections")
        .mapToLong(name -> metric("commands", name, "total"))
        .sum();
  }

  private static long metric(String... path) {
    BsonValue value = old.run("{serverStatus: 1}").get("metrics");
    for (String name : path) {
      value = value.asDocument().get(name);
    }
    return value.asNumber().longValue();
  }

  @Test
  @Tag("full")
  void aDeleteOnTheWayBackTakesOnePassOverTheBucketsAndExpiryNone() {
    assumeTrue(MongoDb.installed().isPresent(), MongoDb.MISSING);
    assumeTrue(old.traits().contains("7"), "older versions also search for buckets to rewrite");
    int buckets = 1000;
    create("");
    insert(old, buckets, i -> at(RECENT + i * DAY, "m: 0, _id: " + i));
    try (SteppedMove in = new SteppedMove(old, tapdb);
        SteppedMove back = in.reversed(tapdb, old)) {
      // the first also looks for measurements without an _id
      bucketsReadFor(back, "{_id: 500}");
      assertThat(bucketsReadFor(back, "{_id: 501}")).isLessThan(buckets + 100);

      // no measurement of that series exists, so the test itself deletes what is old
      tapdb.run(
          "{createIndexes: 's', indexes: [{name: 'age', key: {t: 1}, partialFilterExpression: {m: 1}, expireAfterSeconds: "
              + ((tapdb.run("{hello: 1}").getDateTime("localTime").getValue() - RECENT - 10 * DAY)
                  / 1000)
              + "}]}");
      back.catchUp();
      assertThat(bucketsReadFor(back, "{_id: {$lt: 5}}")).isLessThan(100);
      assertThat(old.run("{count: 's'}").getNumber("n").intValue()).isEqualTo(buckets - 7);
    }
  }

  private static long bucketsReadFor(SteppedMove back, String deleted) {
    long before = metric("queryExecutor", "scannedObjects");
    delete(tapdb, deleted);
    back.catchUp();
    return metric("queryExecutor", "scannedObjects") - before;
  }
}
