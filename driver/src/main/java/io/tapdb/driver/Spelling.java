// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import java.util.Collection;
import java.util.Locale;

/** Suggests the correct spelling of an unknown name. */
final class Spelling {
  private static final int MAX_ERRORS = 2;
  private static final int MIN_BEGINNING = 4;

  private Spelling() {}

  /** The known name closest to the given one, ignoring case, or null if none is close. */
  static String nearest(String given, Collection<String> names) {
    String wanted = given.toLowerCase(Locale.ROOT);
    String best = null;
    int least = Math.min(MAX_ERRORS, wanted.length() / 2) + 1;
    for (String each : names) {
      String name = each.toLowerCase(Locale.ROOT);
      boolean begins = wanted.length() >= MIN_BEGINNING && name.startsWith(wanted);
      int errors = begins ? 1 : errors(wanted, name);
      if (errors < least || (errors == least && best != null && each.compareTo(best) < 0)) {
        least = errors;
        best = each;
      }
    }
    return best;
  }

  /** The edit distance of two words (Levenshtein). */
  private static int errors(String from, String to) {
    int[] row = new int[to.length() + 1];
    for (int j = 0; j <= to.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= from.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= to.length(); j++) {
        int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[to.length()];
  }
}
