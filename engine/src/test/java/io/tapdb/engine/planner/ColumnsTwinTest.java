// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.IdleProcessors;
import io.tapdb.engine.Reads;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.write.Transaction;
import io.tapdb.testkit.Mutant;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: a query answers the same with and without columns, to the byte and to the text of its
 * error. Method: random queries run both ways on one engine, between random writes, flushes,
 * evictions and losses of the end of the log; in transactions, under open cursors, and with
 * helpers.
 */
class ColumnsTwinTest {
  private static final String COLUMN_PAGES = "io.tapdb.engine.store.cache.ColumnPages";

  private static final class Scene {
    // nothing is flushed unasked, so the end of the log can be lost
    private final TestEngine engine =
        new TestEngine(new StoreSettings(1 << 24, 1 << 26, 1 << 24, 1 << 22, 1000), Runnable::run);
    private final RandomGenerator random;
    private final RandomReports reports;
    private ReadAt at = ReadAt.NEWEST;
    private int ids;
    private int sessions;
    private int answers;
    private int errors;

    Scene(RandomGenerator random) {
      this.random = random;
      this.reports = new RandomReports(random);
    }

    void run() {
      insert(random.nextInt(150, 500));
      if (random.nextInt(4) == 0) {
        engine.createIndex("{key: {n: 1}, name: 'n'}");
      }
      engine.flushAll();
      for (int round = 0; round < 12; round++) {
        switch (random.nextInt(12)) {
          case 0 -> inTransaction();
          case 1 -> loseWrites();
          case 2 -> evict();
          case 3 -> acrossWrites();
          case 4, 5, 6, 7 -> engine.flushAll();
          default -> write();
        }
        read();
        write();
      }
    }

    private void insert(int count) {
      engine.insert(
          Stream.generate(() -> reports.document(ids++)).limit(count).toArray(String[]::new));
    }

    private void write() {
      int first = random.nextInt(ids);
      String some =
          "{_id: {$gte: %d, $lte: %d}}".formatted(first, first + (random.nextInt(8) == 0 ? 90 : 3));
      switch (random.nextInt(5)) {
        case 0 -> insert(random.nextInt(1, 40));
        case 1 -> engine.delete(some, true);
        default -> engine.update(some, reports.update(), true, false);
      }
    }

    /** The snapshot of the transaction may be older than the columns. */
    private void inTransaction() {
      Transaction open = engine.begin(SessionId.of(new UUID(1, sessions++)), 1);
      at = ReadAt.in(open);
      read();
      if (random.nextBoolean()) {
        engine.in(open);
        write();
        read();
        engine.in(null);
      } else {
        write();
        engine.flushAll();
        at = ReadAt.NEWEST;
        read();
        at = ReadAt.in(open);
        read();
      }
      engine.commit(open);
      at = ReadAt.NEWEST;
    }

    private void loseWrites() {
      int kept = engine.log.size();
      write();
      read();
      engine.crash(kept);
    }

    private void evict() {
      var unused = engine.cache().resize(random.nextInt(1 << 18));
      read();
      unused = engine.cache().resize(1 << 20);
    }

    private void acrossWrites() {
      String filter = reports.filter();
      FindRequest.Options plain = options().withCollation(Collation.SIMPLE);
      same(filter, with -> rows(find(filter, with)));
      try (QueryCursor rows = find(filter, plain.withColumns(false));
          QueryCursor columns = find(filter, plain.withColumns(true))) {
        for (boolean more = true; more; ) {
          int size = random.nextInt(1, 90);
          List<String> expected = outcome(() -> batch(rows, size));
          assertThat(outcome(() -> batch(columns, size))).as(filter).isEqualTo(expected);
          more = expected.size() == size && size > 1;
          write();
          if (random.nextBoolean()) {
            engine.flushAll();
          }
        }
      }
    }

    private QueryCursor find(String filter, FindRequest.Options options) {
      // a plan with a rival depends on what the plan cache has learnt
      return reads()
          .find(
              query(filter, options).withHint(value("{$natural: 1}")),
              false,
              Operation.UNSTOPPABLE);
    }

    private void read() {
      for (int i = 0; i < 5; i++) {
        String stages = reports.pipeline();
        same(
            stages,
            options ->
                rows(
                    reads()
                        .aggregate(
                            new AggregateRequest(
                                TestEngine.COLL,
                                value(stages),
                                value("{$natural: 1}"),
                                Doc.EMPTY,
                                options),
                            Operation.UNSTOPPABLE)));
      }
      String filter = reports.filter();
      String path = reports.path();
      same(filter, options -> rows(find(filter, options)));
      if (!filter.contains("$expr")) {
        same(
            "count " + filter,
            options -> List.of("" + reads().count(query(filter, options), Operation.UNSTOPPABLE)));
      }
      same(
          "distinct " + path,
          options ->
              List.of(
                  text(
                      reads()
                          .distinct(
                              query("{}", options).withHint(value("{$natural: 1}")),
                              path,
                              Operation.UNSTOPPABLE))));
    }

    private Reads reads() {
      return engine.engine().reads();
    }

    private FindRequest.Options options() {
      return new FindRequest.Options(
              random.nextInt(4) > 0, false, true, random.nextInt(6) == 0 ? 9000 : 1 << 24)
          .withAt(at)
          .withCollation(
              random.nextInt(5) == 0
                  ? Collation.of(value(RandomRequests.IGNORING_CASE))
                  : Collation.SIMPLE);
    }

    /** The first run with columns may only note the fields, and the second may only build them. */
    private void same(String what, Function<FindRequest.Options, List<String>> query) {
      FindRequest.Options options = options();
      List<String> expected = outcome(() -> query.apply(options.withColumns(false)));
      for (int run = 0; run < 3; run++) {
        Supplier<List<String>> withColumns =
            () -> outcome(() -> query.apply(options.withColumns(true)));
        List<String> found =
            random.nextInt(3) == 0 ? IdleProcessors.during(withColumns) : withColumns.get();
        if (options.sortBytes() < 1 << 24 && options.allowDiskUse()) {
          // which groups go to the disk decides their order
          assertThat(found.stream().sorted())
              .as(what)
              .isEqualTo(expected.stream().sorted().toList());
        } else {
          assertThat(found).as(what).isEqualTo(expected);
        }
      }
      boolean failed = !expected.isEmpty() && expected.getFirst().startsWith("error");
      errors += failed ? 1 : 0;
      answers += failed || expected.isEmpty() ? 0 : 1;
    }
  }

  private static FindRequest query(String filter, FindRequest.Options options) {
    return FindRequest.of(TestEngine.COLL, Json.parse(filter), options);
  }

  private static Value value(String json) {
    return Json.parse("{v: " + json + "}").get("v");
  }

  /** JSON alone would not tell the types of numbers apart. */
  private static String text(Value value) {
    return value + " " + Arrays.hashCode(value.doc().toByteArray());
  }

  private static List<String> outcome(Supplier<List<String>> query) {
    try {
      return query.get();
    } catch (TapdbException failed) {
      return List.of("error " + failed.code() + " " + failed.getMessage());
    }
  }

  private static List<String> batch(QueryCursor cursor, int size) {
    DocWriter batch = DocWriter.array();
    cursor.fill(batch, new QueryCursor.Batch(size, 1 << 24), Operation.UNSTOPPABLE);
    cursor.detach();
    return batch.buildArray().doc().values(ColumnsTwinTest::text);
  }

  private static List<String> rows(QueryCursor cursor) {
    try (cursor) {
      List<String> all = new ArrayList<>();
      while (!cursor.isExhausted()) {
        all.addAll(batch(cursor, 101));
      }
      return all;
    }
  }

  @Test
  void answersAreThoseOfRows() {
    long[] seen = new long[3];
    Seeds.forEach(
        5,
        random -> {
          Scene scene = new Scene(random);
          scene.run();
          seen[0] += scene.answers;
          seen[1] += scene.errors;
          seen[2] += scene.engine.cache().statistics().get("columnsBuilt");
        });
    Seeds.assertCovered(seen[0], 250);
    Seeds.assertCovered(seen[1], 10);
    Seeds.assertCovered(seen[2], 120);
  }

  @Test
  @Tag("full")
  void columnThatAFlushLeavesUnmarkedIsFound() {
    Mutant stale = Mutant.of(COLUMN_PAGES, "stale[i] |= marks[i];", "");

    assertThatThrownBy(
            () ->
                stale.run(
                    () ->
                        LongStream.range(0, 5)
                            .forEach(seed -> new Scene(Seeds.random(seed)).run())))
        .hasMessageFindingMatch("(?i)expect|a column has the record");
  }
}
