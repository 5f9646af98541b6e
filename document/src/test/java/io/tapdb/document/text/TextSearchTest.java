// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.text;

import static io.tapdb.document.QueryFixture.doc;
import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which documents a text query matches, and their scores. */
class TextSearchTest {
  private static TextFields fields(String weights) {
    return new TextFields(doc(weights), TextLanguage.ENGLISH, "language");
  }

  private static TextSearch search(String options) {
    return new TextSearch(
        TextQuery.parse(value("{$search: " + options + "}")), fields("{s: 1}"), WorkMeter.NONE);
  }

  @Test
  void termsPhrasesAndNegationsSelect() {
    for (String[] row :
        table(
            """
            'bake coffee' | {s: 'Baking a cake'} | {s: 'tea'}
            'the coffee' | {s: 'COFFEES'} | {s: 'the tea'}
            'cafe' | {s: 'Café Con Leche'} | {t: 'cafe'}
            '"coffee shop"' | {s: 'Coffee Shopping'} | {s: 'shop for coffee'}
            '"coffee shop" cake' | {s: 'coffee shop'} | {s: 'cake'}
            '"hot tea" "cold milk"' | {s: ['hot tea', 'cold milk']} | {s: 'hot tea, milk'}
            'coffee -shop' | {s: 'coffee'} | {s: ['coffee', 'Shopping']}
            'coffee - shop' | {s: 'shop'} | {s: 'tea'}
            'pre-market' | {s: 'pre market'} | {s: 'premarket'}
            'tea -green-mint cake' | {s: 'cake'} | {s: 'mint tea'}
            'tea -"green tea"' | {s: 'tea, green'} | {s: 'Green tea'}
            'tea "green' | {s: 'green'} | {s: 'red'}
            'tea -"green mint' | {s: 'green tea'} | {s: 'mint'}
            'tea "hot -mint' | {s: 'mint'} | {s: 'red'}
            'tea\\t-mint' | {s: 'mint'} | {s: 'red'}
            'Son vélo', $language: 'fr' | {s: 'un vélo', language: 'fr'} | {s: 'son', language: 'fr'}
            'Coffee', $caseSensitive: true | {s: 'Coffee'} | {s: 'coffee'}
            'coffee -Shop', $caseSensitive: true | {s: 'coffee shop'} | {s: 'coffee Shop'}
            '"Con Leche"', $caseSensitive: true | {s: 'Con Léche'} | {s: 'Con leche'}
            'CAFÉ', $diacriticSensitive: true | {s: 'café'} | {s: 'cafe'}
            'niños', $language: 'es' | {s: 'niño', language: 'spanish'} | {s: 'niño'}
            'baking', $language: '' | {s: 'baked'} | {s: 'tea'}
            'the', $language: 'none' | {s: 'the', language: 'none'} | {s: 'the'}
            """)) {
      assertThat(search(row[0]).matches(doc(row[1]))).as(row[0] + " " + row[1]).isTrue();
      assertThat(search(row[0]).matches(doc(row[2]))).as(row[0] + " " + row[2]).isFalse();
    }
    assertThat(search("'-coffee'").matches(doc("{s: 'tea'}"))).isFalse();
  }

  @Test
  void scoresAreMongoDbs() {
    for (String[] row :
        table(
            """
            'coffee' | 'coffee' | 1.0
            'coffee' | 'Coffee Shopping' | 0.75
            'cake' | 'Baking a cake' | 0.75
            'cake' | 'cake' | 1.1
            'cake' | 'cake cakes cake tea' | 1.53125
            'cake tea' | ['cake and tea', 'Tea'] | 2.6
            """)) {
      assertThat(search(row[0]).score(doc("{s: " + row[1] + "}")))
          .as(row[1])
          .isCloseTo(Double.parseDouble(row[2]), within(1e-12));
    }
  }

  @Test
  void weightsPathsAndLanguagesApplyToEmbeddedDocuments() {
    Doc document =
        doc("{a: 'dog', b: [{c: 'cats'}, {c: ['Hunde'], language: 'de'}, [{c: 'owl'}]], d: 5}");
    assertThat(fields("{a: 10, 'b.c': 2}").scores(document))
        .isEqualTo(Map.of("dog", 11.0, "cat", 2.0, "hund", 2.0));
    assertThat(fields("{'$**': 1, 'b.c': 3}").scores(document))
        .isEqualTo(Map.of("dog", 1.1, "cat", 3.0, "hund", 3.0, "owl", 3 * 1.1));
    assertThat(fields("{b: 1}").scores(document)).isEmpty();
  }

  /** Spelling out each path would copy a terabyte. */
  @Test
  void aLongNameIsNotRepeatedForEachFieldBelowIt() {
    DocWriter document = new DocWriter().open("n".repeat(4_000_000));
    for (int i = 0; i < 250_000; i++) {
      document.put("f" + i, i);
    }
    assertThat(fields("{'$**': 2, 'b.c': 3}").scores(document.put("s", "cats").close().build()))
        .isEqualTo(Map.of("cat", 2.0));
  }

  @Test
  void mistakesHaveTheirCodes() {
    failsWith(17261, "a number", () -> fields("{s: 1}").scores(doc("{language: 1}")));
    failsWith(17262, "unknown", () -> fields("{s: 1}").scores(doc("{language: 'klingon'}")));
    failsWith(14, "a number", () -> search("1"));
    failsWith(14, "a number", () -> search("'a', $caseSensitive: 1"));
    failsWith(2, "unknown", () -> search("'a', $language: 'klingon'"));
    failsWith(2, "unknown", () -> search("'a', $fuzzy: true"));
    failsWith(2, "too long", () -> search("'" + "a ".repeat(200_000) + "'"));
    failsWith(4, "no words", () -> TextQuery.parse(value("{}")));
  }
}
