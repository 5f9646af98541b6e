// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static io.tapdb.engine.planner.DisturbedCursor.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: a cursor keeps its guarantees, whatever its plan. Method: random indexes, filters, sorts
 * and batch sizes, with writes and flushes between the batches and within them. A collection scan
 * after each round of writes tells which documents have matched all the time.
 */
@Tag("full")
class RandomCursorsTest {
  private static final Value NATURAL = Value.of(Json.parse("{$natural: 1}"));

  /** Enough for skip scans, and for a scan to notice a flush. */
  private static final int DOCUMENTS = 250;

  private static final StoreSettings SECOND_OF_HISTORY =
      new StoreSettings(20_000, 60_000, 1 << 24, 1 << 24, 1000);

  private static final String[] KEYS = {
    "{a: 1}",
    "{s: 1, a: 1}",
    "{s: 1, b: -1, a: 1}",
    "{b: 1}",
    "{s: 1}",
    "{s: 'hashed'}",
    "{tags: 1}",
    "{'$**': 1}",
    "{a: 1, _id: 1}",
    "{b: 1, a: 1}, partialFilterExpression: {s: 1}"
  };

  /** MongoDB takes no order from an index for these. */
  private static final String[] REWRITTEN = {
    "{$expr: {$in: ['$s', [0, 1, 2]]}}", "{$nor: [{s: {$nin: [0, 1]}}]}"
  };

  private static final Pattern BOUND = Pattern.compile("\\d\\d");

  private static final class Scene {
    private final RandomGenerator random;
    private final TestEngine engine = new TestEngine(SECOND_OF_HISTORY, Runnable::run);
    private final List<String> indexes = new ArrayList<>();
    private int ids = DOCUMENTS;

    private FindRequest scan;
    private final Set<Integer> alwaysMatching = new HashSet<>();
    private final Set<Integer> updated = new HashSet<>();
    private final Set<String> matchingVersions = new HashSet<>();

    Scene(RandomGenerator random) {
      this.random = random;
    }

    private String one(String... choices) {
      return choices[random.nextInt(choices.length)];
    }

    private String valueOf(String field) {
      return switch (field) {
        case "s" -> "" + random.nextInt(4);
        case "tags" -> "[" + random.nextInt(100) + ", " + random.nextInt(100) + "]";
        default -> "" + random.nextInt(100);
      };
    }

    private Doc document(int id) {
      return Json.parse(
          "{_id: %d, s: %s, a: %s, b: %s, x: %s, tags: %s}"
              .formatted(
                  id, valueOf("s"), valueOf("a"), valueOf("b"), valueOf("x"), valueOf("tags")));
    }

    private String condition() {
      String field = one("a", "a", "b", "tags");
      int bound = random.nextInt(10, 60);
      return one(
          "{%s: {$lt: %d}}".formatted(field, bound),
          "{%s: {$gte: %d}, x: {$lt: 70}}".formatted(field, 100 - bound),
          "{$expr: {$lt: ['$a', %d]}}".formatted(bound),
          "{s: {$in: [1, 3]}}",
          "{s: 1, b: {$ne: 7}}");
    }

    private String filter() {
      return one(
          condition(),
          condition(),
          "{$or: [%s, %s]}".formatted(condition(), condition()),
          "{$and: [%s, %s]}".formatted(condition(), condition()));
    }

    void run() {
      engine.insert(IntStream.range(0, DOCUMENTS).mapToObj(this::document).toList());
      for (String key : KEYS) {
        if (random.nextInt(3) == 0) {
          indexes.add(key);
          engine.createIndex("{key: " + key + "}");
        }
      }
      for (int i = 0; i < 4; i++) {
        check(filter(), "{}", true);
      }
      check(filter(), one("{a: 1}", "{b: -1}", "{s: 1, a: 1}", "{tags: 1}"), false);
      boolean leads = indexes.stream().anyMatch(key -> key.matches("\\{(a|'\\$).*"));
      check(one(REWRITTEN), "{a: -1}", !leads);
    }

    /** Unless it {@code followsMoves}, the cursor may miss a document that was updated. */
    private void check(String filter, String sort, boolean followsMoves) {
      if (random.nextBoolean()) {
        learnOtherValues(filter, sort);
      }
      scan = TestEngine.query(filter).withHint(NATURAL);
      updated.clear();
      matchingVersions.clear();
      alwaysMatching.clear();
      alwaysMatching.addAll(matching());
      List<Doc> found = read(filter, sort);
      alwaysMatching.removeIf(id -> !followsMoves && updated.contains(id));
      String about = filter + " by " + sort + " with " + indexes;
      assertThat(numbers(found, "_id")).as(about).doesNotHaveDuplicates();
      alwaysMatching.removeAll(Set.copyOf(numbers(found, "_id")));
      assertThat(alwaysMatching).as("missed by %s", about).isEmpty();
      assertThat(found).as(about).allMatch(each -> matchingVersions.contains(each.toString()));
      SortPattern order = sort.equals("{}") ? null : SortPattern.parse(Json.parse(sort));
      // a document with new elements can come by one that is not its least
      if (order != null && !sort.contains("tags")) {
        assertThat(found)
            .as(about)
            .isSortedAccordingTo(Comparator.comparing(order::keyOf, Arrays::compareUnsigned));
      }
    }

    /** The cursor then begins with a trusted plan, which may have to give way between batches. */
    private void learnOtherValues(String filter, String sort) {
      String other = BOUND.matcher(filter).replaceAll(bound -> one("2", "50", "98"));
      for (int run = 0; run < ReplanPolicy.LEARNING_RUNS; run++) {
        engine.find(TestEngine.query(other).withSort(Json.parse(sort)));
      }
    }

    private List<Doc> read(String filter, String sort) {
      Operation operation = random.nextBoolean() ? Operation.UNSTOPPABLE : this::writeAndFlush;
      String stages =
          "[{$match: " + filter + "}" + (sort.equals("{}") ? "" : ", {$sort: %s}") + "]";
      QueryCursor cursor =
          random.nextBoolean()
              ? engine
                  .engine()
                  .reads()
                  .find(TestEngine.query(filter).withSort(Json.parse(sort)), false, operation)
              : engine
                  .engine()
                  .reads()
                  .aggregate(TestEngine.pipeline(stages.formatted(sort), Value.MISSING), operation);
      int most = random.nextInt(20, 100);
      return DisturbedCursor.read(
          cursor,
          () -> random.nextInt(most),
          operation,
          batch -> {
            write();
            if (random.nextInt(4) == 0) {
              engine.flushAll();
              engine.advanceClock(2000);
              engine.flushAll();
            }
          });
    }

    private void writeAndFlush() {
      write();
      engine.flushAll();
    }

    private void write() {
      for (int i = random.nextInt(12); i > 0; i--) {
        int id = random.nextInt(ids);
        String field = one("s", "a", "a", "b", "x", "tags");
        switch (random.nextInt(12)) {
          case 0 -> engine.insert(List.of(document(ids++)));
          case 1 -> engine.deleteOne("{_id: " + id + "}");
          default -> {
            updated.add(id);
            String change = "{$set: {%s: %s}}".formatted(field, valueOf(field));
            engine.update("{_id: " + id + "}", change, false, false);
          }
        }
      }
      alwaysMatching.retainAll(Set.copyOf(matching()));
    }

    private List<Integer> matching() {
      QueryCursor cursor = engine.engine().reads().find(scan, false, Operation.UNSTOPPABLE);
      List<Doc> found = DisturbedCursor.read(cursor, () -> 1000, Operation.UNSTOPPABLE, all -> {});
      found.forEach(each -> matchingVersions.add(each.toString()));
      return numbers(found, "_id");
    }
  }

  @Test
  void noDocumentComesTwiceAndNoneIsMissedThatHasToCome() {
    Seeds.forEach(20, random -> new Scene(random).run());
  }
}
