// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.NaiveFilter;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.Verbosity;
import io.tapdb.testkit.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: no index of any kind changes a result. Method: random documents, indexes and writes; then
 * each random request is answered by the planner and by a collection scan, and a filter also by the
 * naive reference. The indexes are validated after the writes, after a restart and on a follower.
 */
class PlansTwinTest {
  private static final Value NATURAL = Value.of(Json.parse("{$natural: 1}"));

  private static final Collation IGNORING_CASE =
      Collation.of(Value.of(Json.parse(RandomRequests.IGNORING_CASE)));

  /** What an index says to a duplicate of itself, or to arrays where it cannot have them. */
  private static final Set<Integer> REFUSALS = Set.of(85, 86, 171, 16746, 16766, 7246301);

  private final Set<String> stagesSeen = new TreeSet<>();

  private final class Scene {
    private final RandomGenerator random;
    private final RandomRequests requests;
    private final TestEngine engine = new TestEngine();
    private final List<String> indexes = new ArrayList<>();
    private final UnaryOperator<String> fault;
    private List<String> documents;

    /** The fault changes each filter on its way to the planner. */
    Scene(RandomGenerator random, UnaryOperator<String> fault) {
      this.fault = fault;
      this.random = random;
      this.requests = new RandomRequests(random);
    }

    void run() {
      addIndexes();
      // some plans are made, and plans are changed while they run, only if there is more to read
      for (int id = random.nextInt(4) == 0 ? 260 : random.nextInt(10, 50); id > 0; id--) {
        engine.insert(requests.document(id));
      }
      addIndexes();
      if (random.nextBoolean()) {
        engine.flushAll();
      }
      for (int i = 0; i < 6; i++) {
        write();
      }
      assertThat(engine.problems()).isEmpty();
      if (random.nextInt(3) == 0) {
        checkFollower();
        engine.crash(engine.log.size());
        assertThat(engine.problems()).isEmpty();
      }
      documents = engine.find("{}");
      for (int i = 0; i < 20; i++) {
        List<String> paths = requests.indexedPaths();
        String filter = i % 2 == 0 ? requests.filter(2) : requests.filterOn(paths);
        List<String> later = paths.subList(random.nextInt(paths.size()), paths.size());
        checkFind(filter);
        checkSorted(
            random.nextInt(8) == 0 ? "{}" : filter,
            i % 2 == 0 ? requests.sort() : "{" + requests.fields(later, "1", "1", "-1") + "}");
        checkDistinct(random.nextBoolean() ? "{}" : filter);
        checkGroup(random.nextBoolean() ? "{}" : filter, requests.paths(2));
        if (paths.size() > 1) {
          checkGroup("{'" + paths.get(1) + "': {$in: [0, 1, 2, 3]}}", paths.subList(0, 2));
        }
        checkCounts(random.nextInt(4) == 0 ? "{}" : filter);
      }
      checkLookup();
      checkLookup();
    }

    private void addIndexes() {
      for (int i = random.nextInt(1, 5); i > 0; i--) {
        String spec = "{" + requests.index() + ", name: 'i" + indexes.size() + "'}";
        try {
          engine.createIndex(spec);
          indexes.add(spec);
        } catch (TapdbException refused) {
          assertThat(refused.code().code()).as("%s: %s", spec, refused).isIn(REFUSALS);
        }
      }
    }

    private void write() {
      String field = requests.one("a", "b", "c", "d");
      String change = requests.one("{$set: {%s: %s}}", "{$set: {%s: %s}}", "{$unset: {%s: %s}}");
      try {
        engine.update(
            requests.filter(1), change.formatted(field, requests.valueOf(field)), true, false);
      } catch (TapdbException refused) {
        assertThat(refused.code().code()).isIn(REFUSALS);
      }
      engine.deleteOne(requests.filter(0));
    }

    private void checkFollower() {
      TestEngine follower = new TestEngine();
      follower.follow();
      follower.applyAll(engine.log);
      assertThat(follower.problems()).isEmpty();
      for (int i = 0; i < 10; i++) {
        String filter = requests.filter(1);
        assertThat(follower.find(filter))
            .as(filter)
            .containsExactlyInAnyOrderElementsOf(engine.find(filter));
      }
    }

    private String about(FindRequest request) {
      Doc plan = engine.explain(request).get("queryPlanner").doc().get("winningPlan").doc();
      return request + " with " + indexes + " by " + plan;
    }

    private void note(Doc explained) {
      Matcher stage =
          Pattern.compile("\"stage\": \"(\\w+)|\\$_path|hashed").matcher(explained.toString());
      while (stage.find()) {
        stagesSeen.add(stage.group(1) == null ? stage.group() : stage.group(1));
      }
    }

    private FindRequest query(String filter) {
      return TestEngine.query(filter)
          .withCollation(random.nextInt(6) == 0 ? IGNORING_CASE : Collation.SIMPLE);
    }

    private void checkFind(String filter) {
      FindRequest request = query(filter);
      Collation collation = request.options().effectiveCollation();
      List<String> expected = engine.find(request.withHint(NATURAL));
      // a scan has the normal form too
      Filter written =
          Filters.parse(
              request.filter(),
              new ParseContext(Operation.UNSTOPPABLE, 0, random).withCollation(collation));
      assertThat(documents.stream().filter(each -> written.matches(Json.parse(each))))
          .as(filter)
          .containsExactlyElementsOf(expected);
      assertThat(engine.find(TestEngine.query(fault.apply(filter)).withCollation(collation)))
          .as(() -> about(request))
          .containsExactlyInAnyOrderElementsOf(expected);
      assertThat(engine.engine().reads().count(request, Operation.UNSTOPPABLE))
          .as(() -> about(request))
          .isEqualTo(expected.size());
      if (!filter.contains("$expr") && collation.isSimple()) {
        BsonDocument naive = BsonDocument.parse(request.filter().toString());
        assertThat(
                documents.stream()
                    .filter(each -> NaiveFilter.matches(naive, BsonDocument.parse(each))))
            .as(filter)
            .containsExactlyElementsOf(expected);
      }
      FindRequest projected =
          request.withProjection(
              Json.parse("{_id: 0, " + requests.fields(requests.paths(2), "1") + "}"));
      // a covered query returns the fields in the order of its index
      assertThat(engine.find(projected).stream().map(BsonDocument::parse))
          .as(() -> about(projected))
          .containsExactlyInAnyOrderElementsOf(
              engine.find(projected.withHint(NATURAL)).stream().map(BsonDocument::parse).toList());
      note(engine.explain(projected));
    }

    /** Documents with equal sort keys may come in any order, so the keys are compared. */
    private void checkSorted(String filter, String sort) {
      FindRequest all = query(filter);
      FindRequest request =
          all.withSort(Json.parse(sort)).withWindow(random.nextInt(2), random.nextInt(3) * 5L);
      List<String> expected;
      try {
        expected = engine.find(request.withHint(NATURAL));
      } catch (TapdbException unsortable) {
        assertThat(unsortable.getMessage()).containsAnyOf("parallel arrays", "Ambiguous");
        return;
      }
      List<String> found = engine.find(request);
      assertThat(found).as(() -> about(request)).doesNotHaveDuplicates();
      assertThat(engine.find(all.withHint(NATURAL))).as(() -> about(request)).containsAll(found);
      assertThat(sortKeys(request, found))
          .as(() -> about(request))
          .isEqualTo(sortKeys(request, expected));
      FindRequest projected =
          all.withSort(request.sort())
              .withProjection(
                  Json.parse("{_id: 0, " + requests.fields(requests.paths(1), "1") + "}"));
      assertThat(engine.find(projected))
          .as(() -> about(projected))
          .containsExactlyInAnyOrderElementsOf(engine.find(projected.withHint(NATURAL)));
      note(engine.explain(request));
    }

    private static List<ByteBuffer> sortKeys(FindRequest request, List<String> found) {
      SortPattern pattern =
          SortPattern.parse(request.sort(), request.options().effectiveCollation());
      return found.stream().map(each -> ByteBuffer.wrap(pattern.keyOf(Json.parse(each)))).toList();
    }

    private void checkDistinct(String filter) {
      String path = requests.path();
      FindRequest request = TestEngine.query(filter);
      assertThat(distinct(request, path))
          .as("distinct %s of %s with %s", path, filter, indexes)
          .isEqualTo(distinct(request.withHint(NATURAL), path));
      note(
          engine
              .engine()
              .reads()
              .explainDistinct(request, path, Verbosity.QUERY_PLANNER, Operation.UNSTOPPABLE));
    }

    private Set<Value> distinct(FindRequest request, String path) {
      Set<Value> values = new TreeSet<>(BsonOrder.COMPARATOR);
      FieldCursor each =
          engine.engine().reads().distinct(request, path, Operation.UNSTOPPABLE).doc().fields();
      while (each.next()) {
        assertThat(values.add(each.value())).isTrue();
      }
      return values;
    }

    private void checkGroup(String filter, List<String> paths) {
      String pipeline =
          "[{$match: %s}, {$sort: {%s}}, {$group: {_id: '$%s', v: {%s: {$ifNull: ['$%s', null]}}}}, {$sort: {_id: 1}}]"
              .formatted(
                  filter,
                  requests.fields(paths, "1", "1", "-1"),
                  paths.getFirst(),
                  requests.one("$first", "$last"),
                  paths.getLast());
      // of arrays with the same sort key any may come first
      if (documents.stream().noneMatch(each -> hasArray(Json.parse(each), paths))) {
        assertThat(values(engine.aggregate(pipeline, Value.MISSING)))
            .as("%s with %s", pipeline, indexes)
            .isEqualTo(values(engine.aggregate(pipeline, NATURAL)));
      }
    }

    private void checkCounts(String filter) {
      String pipeline =
          "[{$match: %s}, {$group: {_id: '$%s', n: {$sum: 1}}}]".formatted(filter, requests.path());
      assertThat(values(engine.aggregate(pipeline, Value.MISSING)))
          .as("%s with %s", pipeline, indexes)
          .containsExactlyInAnyOrderElementsOf(values(engine.aggregate(pipeline, NATURAL)));
    }

    private static boolean hasArray(Doc document, List<String> paths) {
      return paths.stream()
          .anyMatch(path -> document.get(FieldPath.of(path).first()).toString().contains("["));
    }

    /** Equal numbers of different types count as the same. */
    private static List<ByteBuffer> values(List<String> rows) {
      return rows.stream()
          .map(row -> ByteBuffer.wrap(KeyWriter.keyOf(Value.of(Json.parse(row)))))
          .toList();
    }

    /** A stage that the optimizer cannot see through keeps indexes and hash tables out. */
    private void checkLookup() {
      String local = requests.path();
      String match = "{$match: {$expr: " + requests.comparison("'$$v'") + "}}";
      String join =
          "[{$lookup: {from: 'c', as: 'j', let: {v: '$%s'}, pipeline: [%s, {$sort: {_id: 1}}, {$project: {_id: 1}}]}}]";
      String barrier = "{$replaceWith: '$$ROOT'}, ";
      assertThat(engine.aggregate(join.formatted(local, match), NATURAL))
          .as("%s = %s with %s", local, match, indexes)
          .isEqualTo(engine.aggregate(join.formatted(local, barrier + match), NATURAL));
      String byFields =
          "[{$lookup: {from: 'c', as: 'j', localField: '%s', foreignField: '%s', pipeline: [{$sort: {_id: 1}}]}}]"
              .formatted(local, requests.path());
      List<String> joined = engine.aggregate(byFields, NATURAL);
      for (int id = 1; id < 50; id += 4) {
        // a single row is joined without a hash table
        String one = "[{$match: {_id: " + id + "}}, " + byFields.substring(1);
        assertThat(joined)
            .as("%s with %s", one, indexes)
            .containsAll(engine.aggregate(one, NATURAL));
      }
    }
  }

  @Test
  @Tag("full")
  void anIndexNeverChangesAResult() {
    Seeds.forEach(40, random -> new Scene(random, filter -> filter).run());
  }

  @Test
  @Tag("release")
  void aBoundThatLeavesOutItsEndIsFound() {
    assertThatThrownBy(
            () -> {
              for (int seed = 0; seed < 40; seed++) {
                new Scene(new SplittableRandom(seed), filter -> filter.replace("$lte", "$lt"))
                    .run();
              }
            })
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("$lte");
  }

  @Test
  @Tag("release")
  void theRandomRequestsReachEveryKindOfPlan() {
    for (int seed = 0; seed < 20; seed++) {
      new Scene(new SplittableRandom(seed), filter -> filter).run();
    }
    assertThat(stagesSeen)
        .contains("OR", "SORT_MERGE", "DISTINCT_SCAN", "PROJECTION_COVERED", "$_path", "hashed");
  }
}
