// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.TapdbException;
import io.tapdb.document.geo.Globe;
import io.tapdb.document.geo.Position;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Goal: text and geospatial indexes hold the keys of their documents and no others. Method: random
 * writes, some of them refused, with builds, flushes and crashes; then validation, also of a
 * follower and against an index that is built at the end.
 */
class IndexUpkeepTest {
  private static final List<String> KEYS =
      List.of("{'$**': 'text', n: 1}", "{g: '2dsphere', n: 1}", "{p: '2d'}");
  private static final List<String> WORDS =
      List.of("Running", "runs", "the", "Häuser", "café", "niños", "дети", "don't");
  private static final List<String> QUERIES =
      List.of(
          "{$text: {$search: 'run cafe haus'}}",
          "{g: {$nearSphere: [180, 80]}}",
          "{p: {$geoWithin: {$box: [[0, 0], [5, 5]]}}}");

  private static String change(RandomGenerator random) {
    Supplier<String> word = () -> WORDS.get(random.nextInt(WORDS.size()));
    return switch (random.nextInt(9)) {
      case 0, 1 -> "{$set: {g: " + Globe.shape(new Position(180, 80), 0.3, random) + "}}";
      case 2 -> "{$set: {s: \"" + word.get() + " " + word.get() + "\"}}";
      case 3 -> "{$push: {more: {t: \"" + word.get() + "\"}}}";
      case 4 -> "{$set: {language: '" + List.of("de", "none", "es").get(random.nextInt(3)) + "'}}";
      case 5 -> "{$set: {p: [" + random.nextInt(9) + ", " + random.nextInt(9) + "]}}";
      case 6 -> "{$unset: {" + List.of("g", "s", "p", "language").get(random.nextInt(4)) + ": 1}}";
      default -> "{$inc: {n: 1}}";
    };
  }

  private static void step(TestEngine engine, RandomGenerator random) {
    String one = "{_id: " + random.nextInt(15) + "}";
    switch (random.nextInt(16)) {
      case 0 -> engine.delete(one, false);
      case 1 -> engine.flushAll();
      case 2 -> engine.crash(engine.log.size());
      case 3 -> engine.update("{n: {$gt: 1}}", change(random), true, false);
      default -> engine.update(one, change(random), false, true);
    }
  }

  @Test
  void aWildcardIndexFollowsTheSecondOfTwoFieldsOfOneName() {
    TestEngine engine = new TestEngine();
    engine.createIndex("{key: {'a.$**': 1}}");
    engine.insert("{_id: 1, a: 1, a: 2}");
    engine.update("{_id: 1}", "{_id: 1, a: 1, a: 3}", false, false);
    assertThat(engine.find("{}").getFirst()).contains("3");
    assertThat(engine.problems()).isEmpty();
  }

  @Test
  void indexesFollowRandomWrites() {
    Seeds.forEach(
        8,
        random -> {
          Searches db = new Searches();
          for (String key : KEYS) {
            db.index(key);
            for (int i = 0; i < 50; i++) {
              step(db.engine, random);
            }
          }
          for (String invalid : List.of("{g: 'here'}", "{language: 'cobol'}", "{p: [999, 0]}")) {
            assertThatThrownBy(
                    () -> db.engine.update("{_id: 1}", "{$set: " + invalid + "}", false, true))
                .isInstanceOf(TapdbException.class);
          }
          Searches rebuilt = new Searches();
          rebuilt.engine.insert(db.find(TestEngine.query("{}")));
          KEYS.forEach(rebuilt::index);
          for (Searches other : List.of(db, follower(db), rebuilt)) {
            assertThat(other.engine.problems()).isEmpty();
            QUERIES.forEach(query -> assertThat(other.ids(query)).isEqualTo(db.ids(query)));
          }
        });
  }

  private static Searches follower(Searches leader) {
    Searches follower = new Searches();
    follower.engine.follow();
    AtomicReference<Object> outcome = new AtomicReference<>();
    follower.engine.apply(
        List.copyOf(leader.engine.log),
        new WriteListener<>() {
          @Override
          public void committed(OpTime last, OpTime at) {
            outcome.set(last);
          }

          @Override
          public void failed(RuntimeException failure) {
            outcome.set(failure);
          }
        });
    for (int i = 0; i < 100 && outcome.get() == null; i++) {
      follower.engine.flushAll();
      follower.engine.engine().maintenance().resumeWrites();
    }
    assertThat(outcome.get()).isEqualTo(leader.engine.engine().published());
    return follower;
  }
}
