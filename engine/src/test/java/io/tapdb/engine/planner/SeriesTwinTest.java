// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WouldBlock;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.engine.Reads;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.admission.ShortOperation;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindAndModifyRequest;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: a time series collection answers as an ordinary one does. Method: both get the same random
 * writes, transactions and losses of the end of the log, and the same queries in between. Only the
 * time series collection has indexes and is flushed, also under open cursors.
 */
class SeriesTwinTest {
  private static final String IGNORING_CASE = "{locale: 'en', strength: 2}";

  /** What an index says to a duplicate of itself. */
  private static final Set<Integer> REFUSALS = Set.of(85, 86);

  private static final class Twin {
    // nothing is flushed unasked, so the end of the log can be lost
    private final TestEngine engine =
        new TestEngine(new StoreSettings(1 << 24, 1 << 26, 1 << 24, 1 << 20, 1000), Runnable::run);
    private ReadAt at = ReadAt.NEWEST;

    Reads reads() {
      return engine.engine().reads();
    }
  }

  private static final class Scene {
    private final RandomGenerator random;
    private final RandomRequests requests;
    private final RandomMeasurements measurements;
    private final Twin series = new Twin();
    private final Twin plain = new Twin();
    private final List<Twin> both = List.of(series, plain);
    private final List<Value> hints = new ArrayList<>(List.of(value("{$natural: -1}")));
    private final boolean ignoresCase;
    private boolean mayFlush = true;
    private FindRequest.Options options;

    Scene(RandomGenerator random) {
      this.random = random;
      this.requests = new RandomRequests(random);
      this.measurements = new RandomMeasurements(random, requests);
      this.ignoresCase = random.nextInt(4) == 0;
      String collation = "collation: " + (ignoresCase ? IGNORING_CASE : "{locale: 'simple'}");
      String meta = random.nextInt(6) == 0 ? "" : ", metaField: 'd'";
      series.engine.create("{timeseries: {timeField: 't'" + meta + "}, " + collation + "}");
      plain.engine.create("{" + collation + "}");
      if (!meta.isEmpty()) {
        hints.add(Value.of("d_1_t_1"));
      }
    }

    void run(int rounds, int maxRows) {
      insert(maxRows);
      for (int round = 0; round < rounds; round++) {
        switch (random.nextInt(7)) {
          case 0 -> addIndex("i" + round);
          case 1 -> inTransaction(round);
          case 2 -> loseWrites();
          case 3 -> series.engine.restart();
          default -> series.engine.flushAll();
        }
        writeAndRead();
      }
    }

    private void addIndex(String name) {
      try {
        series.engine.createIndex("{" + measurements.index() + ", name: '" + name + "'}");
        hints.add(Value.of(name));
      } catch (TapdbException refused) {
        assertThat(refused.code().code()).as(refused.toString()).isIn(REFUSALS);
      }
    }

    private void inTransaction(int session) {
      for (Twin twin : both) {
        twin.at = ReadAt.in(twin.engine.begin(SessionId.of(new UUID(1, session)), 1));
        twin.engine.in(twin.at.transaction());
      }
      writeAndRead();
      for (Twin twin : both) {
        twin.engine.in(null).commit(twin.at.transaction());
        twin.at = ReadAt.NEWEST;
      }
    }

    /** As a rollback does. */
    private void loseWrites() {
      int ofSeries = series.engine.log.size();
      int ofPlain = plain.engine.log.size();
      mayFlush = false;
      writeAndRead();
      mayFlush = true;
      series.engine.crash(ofSeries);
      plain.engine.crash(ofPlain);
    }

    private void writeAndRead() {
      for (int i = random.nextInt(4); i > 0; i--) {
        write();
      }
      for (int i = 0; i < 4; i++) {
        boolean ignoring = ignoresCase != (random.nextInt(6) == 0);
        options =
            new FindRequest.Options(true, false, true, random.nextInt(4) == 0 ? 6000 : 1 << 24)
                .withCollation(ignoring ? Collation.of(value(IGNORING_CASE)) : Collation.SIMPLE);
        Value hint =
            random.nextInt(5) == 0 ? hints.get(random.nextInt(hints.size())) : Value.MISSING;
        checkFind(measurements.filter(), hint);
        checkSorted(measurements.filter(), hint);
        checkPipeline(hint);
        checkPipeline(hint);
      }
    }

    private void insert(int maxRows) {
      String[] rows =
          Stream.generate(measurements::measurement)
              .limit(random.nextInt(maxRows) + 1L)
              .toArray(String[]::new);
      both.forEach(twin -> twin.engine.insert(rows));
    }

    private void write() {
      String filter = measurements.conditions();
      FindRequest target = TestEngine.query(filter);
      Value change = value(measurements.change());
      switch (random.nextInt(5)) {
        case 0 -> {
          String some = "{$and: [" + filter + ", " + measurements.conditions() + "]}";
          same("delete " + some, twin -> List.of(twin.engine.delete(some, true)));
        }
        case 1 ->
            same(
                filter + change,
                twin ->
                    List.of(
                        twin.engine
                            .update(new UpdateStatement(target, change, List.of(), true, false))
                            .toString()));
        case 2 -> {
          UpdateStatement first =
              new UpdateStatement(
                  target.withSort(Json.parse(measurements.strictSort())),
                  change,
                  List.of(),
                  false,
                  false);
          same(
              first,
              twin ->
                  List.of(
                      twin.engine
                          .findAndModify(new FindAndModifyRequest(first, Doc.EMPTY, true))
                          .toString()));
        }
        default -> insert(40);
      }
    }

    private FindRequest query(Twin twin, String filter, Value hint) {
      return FindRequest.of(TestEngine.COLL, Json.parse(filter), options.withAt(twin.at))
          .withHint(twin == series ? hint : Value.MISSING);
    }

    private void checkFind(String filter, Value hint) {
      Doc fields =
          Json.parse(
              requests.one(
                  "{}",
                  "{}",
                  "{'d.e': 1, c: 1}",
                  "{_id: 0, t: 1}",
                  "{a: 0}",
                  "{a: {$slice: 1}, x: '$b'}"));
      String about = filter + fields + hint;
      same(
          about,
          twin ->
              find(twin, query(twin, filter, hint).withProjection(fields)).stream()
                  .map(Doc::toString)
                  .sorted()
                  .toList());
      same(
          "count " + about,
          twin -> List.of(twin.reads().count(query(twin, filter, hint), Operation.UNSTOPPABLE)));
      String path = requests.one("d", "d.e", "b");
      same(
          "distinct " + path + about,
          twin ->
              inAnyOrder(
                  twin.reads()
                      .distinct(query(twin, filter, hint), path, Operation.UNSTOPPABLE)
                      .doc()
                      .values()));
    }

    /** Documents with equal sort keys may come in any order, so the keys are compared. */
    private void checkSorted(String filter, Value hint) {
      Doc sort = Json.parse(measurements.sort());
      SortPattern pattern = SortPattern.parse(sort, options.collation());
      int skip = random.nextInt(2);
      int limit = random.nextBoolean() ? 0 : random.nextInt(20);
      same(
          filter + sort + hint + limit,
          twin -> {
            List<Doc> found =
                find(twin, query(twin, filter, hint).withSort(sort).withWindow(skip, limit));
            assertThat(found.stream().map(row -> row.get("_id").int32()).distinct().count())
                .isEqualTo(found.size());
            return found.stream().map(row -> HexFormat.of().formatHex(pattern.keyOf(row))).toList();
          });
    }

    private void checkPipeline(Value hint) {
      String stages = "[{$match: " + measurements.filter() + "}, " + measurements.stages() + "]";
      same(
          stages + hint,
          twin -> {
            FindRequest all = query(twin, "{}", hint);
            AggregateRequest request =
                new AggregateRequest(
                    all.namespace(), value(stages), all.hint(), Doc.EMPTY, all.options());
            try {
              return inAnyOrder(
                  read(twin, twin.reads().aggregate(request, Operation.UNSTOPPABLE)).stream()
                      .map(Value::of)
                      .toList());
            } catch (TapdbException failed) {
              assertThat(failed).as(stages).hasMessageContaining("must not evaluate to an array");
              return List.of(failed.code());
            }
          });
    }

    /** Equal values count as the same. */
    private List<String> inAnyOrder(List<Value> values) {
      return values.stream()
          .map(options.collation()::keyOf)
          .map(HexFormat.of()::formatHex)
          .sorted()
          .toList();
    }

    private List<Doc> find(Twin twin, FindRequest request) {
      boolean attempts = twin == series && random.nextBoolean();
      Operation first =
          attempts ? ShortOperation.scanning(Operation.UNSTOPPABLE) : Operation.UNSTOPPABLE;
      try {
        return read(twin, twin.reads().find(request, attempts, first), first);
      } catch (WouldBlock elsewhere) {
        return read(twin, twin.reads().find(request, false, Operation.UNSTOPPABLE));
      }
    }

    private List<Doc> read(Twin twin, QueryCursor cursor) {
      return read(twin, cursor, Operation.UNSTOPPABLE);
    }

    private List<Doc> read(Twin twin, QueryCursor cursor, Operation ofFirstBatch) {
      List<Doc> found = new ArrayList<>();
      try (cursor) {
        while (!cursor.isExhausted()) {
          DocWriter batch = DocWriter.array();
          cursor.fill(
              batch,
              new QueryCursor.Batch(random.nextInt(1, 4 + found.size()), 1 << 20),
              found.isEmpty() ? ofFirstBatch : Operation.UNSTOPPABLE);
          found.addAll(batch.buildArray().doc().documents());
          cursor.detach();
          if (twin == series && mayFlush && random.nextInt(100) == 0) {
            twin.engine.flushAll();
          }
        }
      }
      return found;
    }

    private void same(Object about, Function<Twin, List<?>> answer) {
      List<?> expected = answer.apply(plain);
      assertThat(answer.apply(series)).as("%s with %s", about, options).isEqualTo(expected);
    }
  }

  private static Value value(String json) {
    return Json.parse("{v: " + json + "}").get("v");
  }

  @Test
  void shortHistoriesGiveTheSameAnswers() {
    Seeds.forEach(3, random -> new Scene(random).run(5, 60));
  }

  @Test
  @Tag("release")
  void historiesOverSeveralBlocksGiveTheSameAnswers() {
    Seeds.forEach(12, random -> new Scene(random).run(8, random.nextInt(3) == 0 ? 3000 : 200));
  }
}
