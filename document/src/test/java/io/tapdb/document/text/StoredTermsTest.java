// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.text;

import static io.tapdb.document.QueryFixture.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.WorkMeter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/**
 * Pins the terms that text indexes store. If this fails, for example with a new release of Lucene
 * or of the JDK, existing indexes would keep keys that no write removes and no search finds: add a
 * {@code textIndexVersion} instead of changing what is expected here.
 */
class StoredTermsTest {
  private static final String SAMPLES =
      """
      da | Børnene spillede ikke i de smukkeste haver | børn spilled smukkest hav
      nl | De kinderen speelden lichamelijke mogelijkheden | kinder speeld licham mogelijk
      en | The runners weren't generously running past Anna's CAFÉS | runner generous run past anna cafe
      fi | Lapset leikkivät ja juoksivat kauniissa puutarhoissa | laps leikkiv juoksiv kauni puutarho
      fr | Les enfants jouaient continuellement à l'école | enfant jou continuel ecol
      de | Die Kinder spielten auf größeren Straßen und Plätzen | kind spielt gross strass platz
      hu | A gyerekek játszottak a legszebb kertekben | gyerek jatszott legszebb kert
      it | I bambini giocavano allegramente nella città | bambin gioc allegr citt
      nb | Barna lekte og løp i de vakreste hagene | barn lekt løp vakrest hag
      pt | As crianças brincavam alegremente nos corações | crianc brinc alegr coraco
      ro | Copiii se jucau în grădinile frumoase | copii jucau gradin frumoas
      ru | Дети играли в красивейших садах и ёлках | дет игра красив сад елк
      es | Los niños jugaban rápidamente con las canciones | nin jug rapid cancion
      sv | Barnen lekte i de vackraste trädgårdarna | barn lekt vackr tradgard
      tr | Çocuklar ve IŞIKLAR İstanbul'un bahçelerinde | cocuk ısık istanbul un bahce
      none | The Running-dogs, ΟΔΌΣ_1 東京。 | the running dogs οδοσ_1 東京
      """;

  private static String terms(TextLanguage language, String text) {
    List<String> terms = new ArrayList<>();
    new Tokenizer(language, Sensitivity.NONE, WorkMeter.NONE).terms(text, terms::add);
    return String.join(" ", terms);
  }

  private static void add(CRC32 sum, String text) {
    sum.update((text + '\n').getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void eachLanguageKeepsItsStems() {
    List<String[]> rows = table(SAMPLES);
    assertThat(rows).hasSameSizeAs(TextLanguage.values());
    for (String[] row : rows) {
      assertThat(terms(TextLanguage.named(row[0]), row[1])).isEqualTo(row[2]);
    }
  }

  /** The stop words of all languages serve as words, alone and joined in pairs for more endings. */
  @Test
  void stopWordsAndTheStemsOfManyWordsStay() {
    CRC32 sum = new CRC32();
    List<String> words = new ArrayList<>();
    for (TextLanguage language : TextLanguage.values()) {
      Lexicon.stopWords(language).stream()
          .map(word -> new String((char[]) word))
          .sorted()
          .forEach(words::add);
      add(sum, language + " " + words.size());
    }
    for (TextLanguage language : TextLanguage.values()) {
      for (int i = 1; i < words.size(); i++) {
        add(sum, terms(language, words.get(i) + " " + words.get(i - 1) + "t" + words.get(i)));
      }
    }
    assertThat(sum.getValue()).isEqualTo(2327246632L);
  }

  @Test
  void everyCharacterKeepsItsTerm() {
    CRC32 sum = new CRC32();
    for (char letter = 0; letter < Character.MAX_VALUE; letter++) {
      add(sum, terms(TextLanguage.NONE, "a" + letter + "b"));
    }
    assertThat(sum.getValue()).isEqualTo(2964436444L);
  }

  @Test
  void longWordsAreShortenedAndStayApart() {
    String word = "x".repeat(100_000);
    assertThat(terms(TextLanguage.ENGLISH, word))
        .isEqualTo(
            "x".repeat(32) + "-d69e68988157833272305aaf21f453c800346e8a3640db6578e260215542e5d4")
        .isNotEqualTo(terms(TextLanguage.ENGLISH, word + "x"));
  }
}
