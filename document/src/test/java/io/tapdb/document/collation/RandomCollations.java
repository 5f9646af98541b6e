// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.collation;

import io.tapdb.document.QueryFixture;
import java.util.List;
import java.util.random.RandomGenerator;

/** Collations, and short strings that they often find equal or order differently than bytes. */
public final class RandomCollations {
  private static final List<String> SPECS =
      List.of(
          "{locale: 'en'}",
          "{locale: 'en', strength: 1}",
          "{locale: 'en', strength: 2}",
          "{locale: 'en', strength: 1, caseLevel: true, caseFirst: 'upper'}",
          "{locale: 'en', strength: 2, numericOrdering: true}",
          "{locale: 'en', strength: 4, alternate: 'shifted'}",
          "{locale: 'en', strength: 1, alternate: 'shifted', maxVariable: 'space'}",
          "{locale: 'en', strength: 5}",
          "{locale: 'vi', normalization: true}",
          "{locale: 'de@collation=phonebook', strength: 1}",
          "{locale: 'fr_CA', strength: 2}",
          "{locale: 'cs', strength: 2}",
          "{locale: 'da'}",
          "{locale: 'zh'}");

  private static final List<String> PIECES =
      List.of(
          "a", "A", "ä", "Ä", "a\u0308", "e", "é", "b", "B", "c", "h", "ß", "ss", "1", "01", "10",
          "2", " ", "-", "\0", "\u0301", "\u0323", "中", "😀");

  private RandomCollations() {}

  public static Collation collation(RandomGenerator random) {
    return Collation.of(QueryFixture.value(SPECS.get(random.nextInt(SPECS.size()))));
  }

  /** A string of up to this many pieces. */
  public static String text(RandomGenerator random, int pieces) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(pieces + 1); i > 0; i--) {
      text.append(PIECES.get(random.nextInt(random.nextBoolean() ? 9 : PIECES.size())));
    }
    return text.toString();
  }
}
