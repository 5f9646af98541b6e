// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.search.text.field.LuceneField;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.FuzzyQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.RegexpQuery;
import org.apache.lucene.search.WildcardQuery;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Goal: patterns and fuzzy words find and score what Lucene's own queries for them do. */
@Tag("full")
class LuceneAgreesTest {
  private static final String[] LETTERS = {"a", "a", "b", "1", "é", "가", "😀"};
  private static final String FIELD =
      new LuceneField(LuceneField.Kind.STRING, "", "a", null).name();

  private final RandomGenerator random = Seeds.random(5);

  private static TextIndex indexOf(Stream<String> terms) {
    List<Doc> records = terms.map(term -> new DocWriter().put("a", term).build()).toList();
    return new TextIndex(
        "{mappings: {fields: {a: {type: 'string', analyzer: 'lucene.keyword'}}}}", records);
  }

  private String oneOf(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String word(int length) {
    return String.join("", Stream.generate(() -> oneOf(LETTERS)).limit(length).toList());
  }

  private String regex(int depth) {
    if (depth == 0) {
      return oneOf(word(1), word(2), ".", ".", "@", "()", "[a-é]", "[^a가]", "\\d", "\\W", "<1-11>");
    }
    String part = "(" + regex(depth - 1) + ")";
    return switch (random.nextInt(6)) {
      case 0, 1 -> part + "(" + regex(depth - 1) + ")";
      case 2 -> part + oneOf("|", "|", "&", "|#|") + regex(depth - 1);
      case 3, 4 -> part + oneOf("?", "*", "+", "{2}", "{0}", "{0,2}", "{1,3}", "{2,}");
      default -> part;
    };
  }

  private String edited(String word) {
    List<String> letters =
        new ArrayList<>(word.codePoints().mapToObj(Character::toString).toList());
    for (int edits = random.nextInt(4); edits > 0 && letters.size() > 1; edits--) {
      int at = random.nextInt(letters.size() - 1);
      switch (random.nextInt(4)) {
        case 0 -> letters.remove(at);
        case 1 -> letters.add(at + 2, word(1));
        case 2 -> letters.set(at + 1, word(1));
        default -> Collections.swap(letters, at, at + 1);
      }
    }
    return String.join("", letters);
  }

  private static void assertAgree(TextIndex index, String request, Query lucene)
      throws IOException {
    assertThat(index.scoresByRecord(request)).as(request).isEqualTo(index.scoresByRecord(lucene));
  }

  @Test
  void regularExpressionsAndWildcards() throws IOException {
    try (TextIndex index = indexOf(Stream.generate(() -> word(random.nextInt(1, 5))).limit(150))) {
      assertAgree(index, "regex: {path: 'a', query: '#'}", new RegexpQuery(new Term(FIELD, "#")));
      for (int i = 0; i < 300; i++) {
        String regex = regex(random.nextInt(4));
        assertAgree(
            index,
            "regex: {path: 'a', query: " + Value.of(regex) + "}",
            new RegexpQuery(new Term(FIELD, regex)));
        String wildcard =
            oneOf("*", "?", word(1)) + oneOf("*", "\\a", "") + oneOf("*", "?", word(1));
        assertAgree(
            index,
            "wildcard: {path: 'a', query: " + Value.of(wildcard) + "}",
            new WildcardQuery(new Term(FIELD, wildcard)));
      }
    }
  }

  @Test
  void fuzzyWordsOfAnyLength() throws IOException {
    List<String> words = Stream.of(1, 2, 3, 5, 11, 12, 13, 14, 20).map(this::word).toList();
    try (TextIndex index =
        indexOf(words.stream().flatMap(word -> Stream.generate(() -> edited(word)).limit(40)))) {
      for (int i = 0; i < 90; i++) {
        String word = edited(words.get(i % words.size()));
        int edits = random.nextInt(1, 3);
        int prefix = random.nextBoolean() ? 0 : random.nextInt(4);
        int most = random.nextInt(1, 40);
        assertAgree(
            index,
            "text: {path: 'a', query: '%s', fuzzy: {maxEdits: %d, prefixLength: %d, maxExpansions: %d}}"
                .formatted(word, edits, prefix, most),
            new FuzzyQuery(new Term(FIELD, word), edits, prefix, most, true));
      }
    }
  }
}
