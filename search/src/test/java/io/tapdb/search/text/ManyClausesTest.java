// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Metadata;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: ordinary queries that stand for thousands of terms or wordings are answered, and rightly.
 */
class ManyClausesTest {
  private static final String DEFINITION =
      """
      {mappings: {dynamic: true},
       synonyms: [{name: 's', analyzer: 'lucene.standard', source: {collection: 'like'}}]}""";

  private static String joined(int count, IntFunction<String> each) {
    return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(" "));
  }

  /** The n-th word of the {@link #phrase} stands for the n-th list. */
  private static TextIndex index(List<List<String>> synonyms, List<String> texts) {
    TextIndex index =
        new TextIndex(
            DEFINITION,
            texts.stream().map(text -> new DocWriter().put("a", text).build()).toList());
    index.collections.put(
        "like",
        IntStream.range(0, synonyms.size())
            .mapToObj(
                i ->
                    new DocWriter()
                        .put("mappingType", "explicit")
                        .putTexts("input", List.of("q" + i))
                        .putTexts("synonyms", synonyms.get(i))
                        .build())
            .toList());
    return index;
  }

  private static String phrase(int words, int slop) {
    return "phrase: {path: 'a', synonyms: 's', slop: "
        + slop
        + ", query: '"
        + joined(words, i -> "q" + i)
        + "'}";
  }

  @Test
  @Tag("full")
  void aFuzzySentenceIsSearchedInSeveralFields() {
    String text = joined(1000, i -> "w" + i);
    TextIndex index =
        TextIndex.dynamic("{a: '" + text + "'}", "{b: '" + text + "'}", "{a: 'other'}");
    assertThat(
            index.matches(
                "text: {path: ['a', 'b'], fuzzy: {}, query: '"
                    + joined(40, i -> "w" + 23 * i)
                    + "'}"))
        .isEqualTo("1 2");
  }

  @Test
  void aPhraseWithMillionsOfWordingsScoresAsTheOneThatMatches() {
    List<List<String>> synonyms =
        IntStream.range(0, 12)
            .mapToObj(i -> List.of("a" + i, "b" + i, "a" + i + " c", "d e" + i, "f g h" + i))
            .toList();
    String text = joined(12, i -> synonyms.get(i).get(i % 5));
    TextIndex index = index(synonyms, List.of("so " + text, text.replace("b6", "b6 not")));
    assertThat(index.matches(phrase(12, 0))).isEqualTo("1");
    assertThat(index.matches(phrase(12, 1))).isEqualTo("1 2");
    assertThat(index.scores(phrase(12, 0)).getFirst())
        .isCloseTo(
            index.scores("phrase: {path: 'a', query: '" + text + "'}").getFirst(), within(1e-4));
    Doc row = index.rows(phrase(12, 0) + ", highlight: {path: 'a'}, scoreDetails: true").getFirst();
    assertThat(Metadata.SEARCH_HIGHLIGHTS.of(row).toString()).contains("hit");
    assertThat(Metadata.SEARCH_SCORE_DETAILS.of(row).toString()).contains("phraseGraph");
  }

  @Test
  @Tag("full")
  void aGraphMatchesWhatAnyOfItsWordingsDoes() {
    int matches = 0;
    for (int seed = 0; seed < 12; seed++) {
      Random random = new Random(seed);
      IntFunction<String> words = count -> joined(count, i -> "w" + random.nextInt(6));
      List<List<String>> synonyms =
          Stream.generate(() -> IntStream.of(1, 2, 3).mapToObj(words).toList()).limit(5).toList();
      List<String> texts =
          Stream.generate(() -> words.apply(5 + random.nextInt(20))).limit(60).toList();
      TextIndex index = index(synonyms, texts);
      List<String> wordings = List.of("");
      for (List<String> choice : synonyms) {
        wordings =
            wordings.stream()
                .flatMap(start -> choice.stream().map(next -> (start + " " + next).strip()))
                .toList();
      }
      List<List<String>> all = wordings.stream().map(ManyClausesTest::split).toList();
      int slop = seed % 4;
      List<Integer> expected =
          IntStream.rangeClosed(1, texts.size())
              .filter(
                  id ->
                      all.stream()
                          .anyMatch(
                              wording -> fits(wording, split(texts.get(id - 1)), List.of(), slop)))
              .boxed()
              .toList();
      assertThat(index.ids(phrase(5, slop)))
          .as("seed %d", seed)
          .containsExactlyInAnyOrderElementsOf(expected);
      matches += expected.size();
    }
    assertThat(matches).isBetween(30, 600);
  }

  private static List<String> split(String text) {
    return List.of(text.split(" ", -1));
  }

  /** Tries every position of the text for each word after those that are placed. */
  private static boolean fits(
      List<String> words, List<String> text, List<Integer> placed, int slop) {
    int next = placed.size();
    if (next == words.size()) {
      return true;
    }
    for (int at = 0; at < text.size(); at++) {
      boolean free = text.get(at).equals(words.get(next));
      for (int i = 0; free && i < next; i++) {
        free = placed.get(i) != at && Math.abs(placed.get(i) - i - (at - next)) <= slop;
      }
      if (free && fits(words, text, Stream.concat(placed.stream(), Stream.of(at)).toList(), slop)) {
        return true;
      }
    }
    return false;
  }
}
