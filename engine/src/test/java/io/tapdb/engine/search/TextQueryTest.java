// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.search;

import static io.tapdb.document.QueryFixture.doc;
import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static io.tapdb.engine.search.Searches.assertRows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.tapdb.document.Operation;
import io.tapdb.document.WouldBlock;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.Reads;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Text indexes and {@code $text}, by examples and against a naive twin. */
class TextQueryTest {
  private static final String SCORE = "{score: {$meta: 'textScore'}}";
  private static final String TEA = "{$text: {$search: 'tea'}}";
  private static final List<String> WORDS = List.of("ab", "Ab", "abc", "cd", "CD", "e", "fg", "hi");

  private final Searches db = new Searches();

  private void fill() {
    db.insert(
        "{_id: 1, s: 'green tea', n: 1}", "{_id: 2, s: 'tea', n: 2}", "{_id: 3, s: 'cakes', n: 2}");
  }

  @Test
  void theListedSpecificationCreatesTheSameIndex() {
    db.index("{k: 1, s: 'text', 'b.c': 'text', n: -1}", "weights: {s: 5, extra: 2.0}");
    Doc listed = db.spec("k_1_s_text_b.c_text_n_-1");
    assertRows(
        List.of(listed),
        """
        {v: 2, key: {k: 1, _fts: 'text', _ftsx: 1, n: -1}, name: 'k_1_s_text_b.c_text_n_-1',
         weights: {'b.c': 1, extra: 2, s: 5}, default_language: 'english',
         language_override: 'language', textIndexVersion: 3}
        """);
    db.engine.createIndex(listed.toString());
    Searches restored = new Searches();
    restored.engine.createIndex(listed.toString());
    assertRows(List.of(restored.spec("k_1_s_text_b.c_text_n_-1")), listed.toString());
  }

  @Test
  void invalidAndSecondIndexesAreRefused() {
    for (String spec :
        List.of(
            "{key: {a: 'text', n: 1, b: 'text'}}",
            "{key: {_fts: 'text'}, weights: {a: 1}}",
            "{key: {_fts: 'text', _ftsx: 1}}",
            "{key: {a: 'text', _ftsx: 1}}",
            "{key: {a: 'text', g: '2dsphere'}}",
            "{key: {'a.$**': 'text'}}",
            "{key: {a: 'text'}, weights: {a: 0}}",
            "{key: {a: 'text'}, weights: 'a'}",
            "{key: {a: 'text'}, expireAfterSeconds: 1}",
            "{key: {a: 'text'}, default_language: 'klingon'}",
            "{key: {a: 'text'}, language_override: 'a.b'}",
            "{key: {a: 'text'}, textIndexVersion: 4}")) {
      failsWith(67, spec, () -> db.engine.createIndex(spec));
    }
    db.index("{'$**': 'text'}");
    failsWith(85, "other fields", () -> db.index("{b: 'text'}"));
    failsWith(67, "another prefix", () -> db.index("{k: 1, b: 'text'}"));
    failsWith(17262, "a language", () -> db.insert("{a: {language: 'cobol'}}"));
  }

  @Test
  void aCompoundIndexNeedsItsPrefixAndFiltersByItsSuffix() {
    db.index("{k: 1, s: 'text', n: 1}");
    db.insert(
        "{_id: 1, k: 'a', s: 'tea', n: 1}",
        "{_id: 2, k: 'a', s: 'tea', n: 2}",
        "{_id: 3, s: 'tea'}");
    FindRequest request = TestEngine.query("{k: 'a', $text: {$search: 'tea'}, n: {$gt: 1}}");
    assertThat(Searches.ids(db.find(request))).containsExactly(2);
    assertThat(db.examined(request, "totalDocsExamined")).isEqualTo(1);
    assertThat(db.ids("{k: null, $text: {$search: 'tea'}}")).containsExactly(3);
    failsWith(291, "no prefix", () -> db.ids(TEA));
    failsWith(201, "an array", () -> db.insert("{k: [1], s: 'tea'}"));
  }

  @Test
  void textWorksInEveryKindOfQuery() {
    fill();
    db.index("{s: 'text'}");
    Reads reads = db.engine.engine().reads();
    assertThat(db.plan(TEA)).isEqualTo("TEXT_MATCH s_text < FETCH < IXSCAN s_text");
    assertThat(db.ids("{$text: {$search: 'the'}}")).isEmpty();
    assertThat(db.find("{$text: {$search: ''}}", SCORE, SCORE)).isEmpty();
    assertThat(db.ids("{_id: 3, $text: {$search: 'tea'}}")).isEmpty();
    assertThat(reads.count(TestEngine.query(TEA), Operation.UNSTOPPABLE)).isEqualTo(2);
    assertThat(reads.distinct(TestEngine.query(TEA), "n", Operation.UNSTOPPABLE))
        .hasToString("[1, 2]");
    assertRows(db.aggregate("[{$match: " + TEA + "}, {$count: 'n'}]"), "{n: 2}");
    db.engine.update(TEA, "{$set: {s: 'hot tea and cake'}}", true, false);
    assertThat(db.engine.delete("{$text: {$search: 'cake -hot'}}", true)).isEqualTo(1);
    db.engine.update("{_id: 5, $text: {$search: 'milk'}}", "{$set: {s: 'milk'}}", false, true);
    assertThat(db.ids("{$text: {$search: 'cake milk'}}")).containsExactlyInAnyOrder(1, 2, 5);
  }

  @Test
  void inAnOrEveryMatchHasItsScore() {
    fill();
    db.index("{s: 'text'}");
    String either = "{$or: [{n: 2}, " + TEA + "]}";
    failsWith(291, "a branch without an index", () -> db.ids(either));
    db.index("{n: 1}");
    assertRows(
        db.find(either, "{_id: 1, score: {$meta: 'textScore'}}", SCORE),
        "{_id: 2, score: 1.1}",
        "{_id: 1, score: 0.75}",
        "{_id: 3}");
    assertThat(db.ids("{_id: {$lt: 3}, $or: [{n: 2, _id: 3}, {n: 1, $text: {$search: 'tea'}}]}"))
        .containsExactly(1);
  }

  @Test
  void textIsRefusedWhereItCannotUseTheIndex() {
    fill();
    failsWith(27, "no index", () -> db.ids(TEA));
    failsWith(27, "no index", () -> db.ids("{$or: [{n: 1}, " + TEA + "]}"));
    db.index("{s: 'text'}");
    for (String filter : List.of("{$and: [TEA, TEA]}", "{$nor: [TEA]}", "{a: {$elemMatch: TEA}}")) {
      failsWith(2, filter, () -> db.ids(filter.replace("TEA", TEA)));
    }
    failsWith(2, "a hint", () -> db.find(TestEngine.query(TEA).withHint(Value.of("s_text"))));
    failsWith(2, "natural order", () -> db.find(TEA, "{}", "{$natural: 1}"));
    for (String[] row :
        table(
            """
            [{$match: {n: 1}}, {$match: TEA}] | 17313
            [{$facet: {a: [{$match: TEA}]}}] | 40600
            """)) {
      failsWith(Integer.parseInt(row[1]), row[0], () -> db.aggregate(row[0].replace("TEA", TEA)));
    }
  }

  @Test
  void aCursorScoresChangedDocumentsAgain() {
    db.index("{s: 'text'}")
        .insert("{_id: 1, s: 'tea'}", "{_id: 2, s: 'tea'}", "{_id: 3, s: 'tea'}");
    FindRequest request = TestEngine.query(TEA).withProjection(doc(SCORE));
    try (QueryCursor cursor =
        db.engine.engine().reads().find(request, false, Operation.UNSTOPPABLE)) {
      assertThat(Searches.batch(cursor, 1)).hasSize(1);
      db.engine.update("{_id: 2}", "{$set: {s: 'milk'}}", false, false);
      db.engine.update("{_id: 3}", "{$set: {s: 'iced tea'}}", false, false);
      assertRows(Searches.batch(cursor, 9), "{_id: 3, s: 'iced tea', score: 0.75}");
    }
  }

  private static List<String> words(RandomGenerator random, int min, int max) {
    return Stream.generate(() -> WORDS.get(random.nextInt(WORDS.size())))
        .limit(random.nextInt(min, max + 1))
        .toList();
  }

  /** A query without stemming, answered by looking at every word. */
  private record Twin(
      List<String> wanted, List<String> unwanted, List<String> phrase, boolean cased) {
    String filter() {
      String search =
          String.join(" ", wanted)
              + unwanted.stream().map(word -> " -" + word).collect(Collectors.joining())
              + (phrase.isEmpty() ? "" : " \"" + String.join(" ", phrase) + "\"");
      return "{$text: {$search: '" + search + "', $caseSensitive: " + cased + "}}";
    }

    private String seen(String text) {
      return cased ? text : text.toLowerCase(Locale.ROOT);
    }

    private Stream<String> terms() {
      return Stream.concat(wanted.stream(), phrase.stream());
    }

    boolean matches(List<String> title, List<String> body) {
      List<String> all = Stream.concat(title.stream(), body.stream()).map(this::seen).toList();
      return terms().map(this::seen).anyMatch(all::contains)
          && unwanted.stream().map(this::seen).noneMatch(all::contains)
          && Stream.of(title, body)
              .anyMatch(
                  text -> seen(String.join(" ", text)).contains(seen(String.join(" ", phrase))));
    }

    double score(List<String> text) {
      double score = 0;
      for (String term : terms().map(word -> word.toLowerCase(Locale.ROOT)).distinct().toList()) {
        long count = text.stream().filter(term::equalsIgnoreCase).count();
        for (int i = 0; i < count; i++) {
          score +=
              Math.pow(0.5, i) * (0.5 + 0.5 * count / text.size()) * (text.size() == 1 ? 1.1 : 1);
        }
      }
      return score;
    }
  }

  @Test
  void resultsAndScoresAreThoseOfANaiveTwin() {
    Seeds.forEach(
        10,
        random -> {
          Searches twinned = new Searches();
          twinned.index("{t: 'text', b: 'text'}", "weights: {t: 7}", "default_language: 'none'");
          List<List<String>> titles = Stream.generate(() -> words(random, 0, 2)).limit(90).toList();
          List<List<String>> bodies = Stream.generate(() -> words(random, 0, 6)).limit(90).toList();
          for (int id = 0; id < titles.size(); id++) {
            twinned.insert(
                "{_id: %d, t: '%s', b: ['%s']}"
                    .formatted(
                        id, String.join(" ", titles.get(id)), String.join(" ", bodies.get(id))));
          }
          for (int i = 0; i < 12; i++) {
            List<String> phrase = words(random, 0, i % 3);
            compare(
                twinned,
                new Twin(words(random, 0, 3), words(random, 0, 1), phrase, i % 4 == 0),
                titles,
                bodies);
          }
        });
  }

  private static void compare(
      Searches db, Twin twin, List<List<String>> titles, List<List<String>> bodies) {
    List<Integer> expected =
        IntStream.range(0, titles.size())
            .filter(id -> twin.matches(titles.get(id), bodies.get(id)))
            .boxed()
            .toList();
    assertThat(db.ids(twin.filter()))
        .as(twin.filter())
        .containsExactlyInAnyOrderElementsOf(expected);
    // a write of many documents tests each of them again without the index
    assertThat(db.engine.update(twin.filter(), "{$inc: {n: 1}}", true, false).matched())
        .isEqualTo(expected.size());
    List<Doc> scored = db.find(twin.filter(), SCORE, SCORE);
    assertThat(Searches.ids(scored)).containsExactlyInAnyOrderElementsOf(expected);
    assertThat(scored.reversed().stream().map(row -> row.get("score").float64()).toList())
        .isSorted();
    for (Doc row : scored) {
      int id = row.get("_id").int32();
      assertThat(row.get("score").float64())
          .isCloseTo(7 * twin.score(titles.get(id)) + twin.score(bodies.get(id)), within(1e-9));
    }
  }

  @Test
  void aSearchForManyPhrasesCanBeKilledWithinOneDocument() {
    db.index("{s: 'text'}").insert("{_id: 1, s: 'tea'}");
    FindRequest phrases = TestEngine.query("{$text: {$search: '" + "\"tea\" ".repeat(1000) + "'}}");
    int[] checks = new int[1];
    try (QueryCursor cursor = db.engine.engine().reads().find(phrases, false, () -> {})) {
      cursor.fill(DocWriter.array(), new QueryCursor.Batch(10, 1 << 20), () -> checks[0]++);
    }
    assertThat(checks[0]).isGreaterThanOrEqualTo(1000);
  }

  @Test
  void termsAndCellsAreNotComputedOnAnEventLoop() {
    new TestEngine().insertFromMemory("{_id: 1}");
    for (String kind : List.of("text", "2dsphere")) {
      TestEngine engine = new Searches().index("{a: '" + kind + "'}").engine;
      assertThatThrownBy(() -> engine.insertFromMemory("{_id: 1}")).isSameAs(WouldBlock.INSTANCE);
    }
  }
}
