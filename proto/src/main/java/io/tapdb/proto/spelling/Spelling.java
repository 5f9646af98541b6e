// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.spelling;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds the name that was probably meant by a misspelt one. */
public final class Spelling {
  private static final int MIN_BEGINNING = 4;

  private Spelling() {}

  /** The nearest name, with more errors allowed in longer ones; empty if none is near. */
  public static Optional<String> nearest(String typed, Collection<String> names) {
    int letters = letters(typed).length();
    return nearest(typed, names, Math.max(Math.min(2, letters / 2), letters / 4));
  }

  /**
   * The name with the fewest errors, ignoring case; of several, the first in the alphabet.
   *
   * @param maxErrors how many letters may be wrong, missing, extra or swapped with a neighbour; a
   *     missing end counts as one
   */
  public static Optional<String> nearest(String typed, Collection<String> names, int maxErrors) {
    return names.stream()
        // every letter is one error from every other
        .filter(name -> letters(typed).length() > 1 || errors(typed, name) == 0)
        .filter(name -> errors(typed, name) <= maxErrors)
        .min(Comparator.comparingInt((String name) -> errors(typed, name)).thenComparing(n -> n));
  }

  private static String letters(String option) {
    return option.replaceFirst("^-+", "");
  }

  private static int errors(String typed, String name) {
    String from = typed.toLowerCase(Locale.ROOT);
    String to = name.toLowerCase(Locale.ROOT);
    boolean isBeginning = letters(from).length() >= MIN_BEGINNING && to.startsWith(from);
    return isBeginning ? Math.min(1, to.length() - from.length()) : editDistance(from, to);
  }

  /** The optimal string alignment distance. */
  private static int editDistance(String from, String to) {
    int[][] rows = new int[3][to.length() + 1];
    for (int i = 0; i <= from.length(); i++) {
      int[] row = rows[i % 3];
      int[] above = rows[(i + 2) % 3];
      int[] twoAbove = rows[(i + 1) % 3];
      for (int j = 0; j <= to.length(); j++) {
        if (i == 0 || j == 0) {
          row[j] = i + j;
          continue;
        }
        int replaced = above[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        row[j] = Math.min(replaced, 1 + Math.min(above[j], row[j - 1]));
        if (i > 1 && j > 1 && areSwapped(from, i, to, j)) {
          row[j] = Math.min(row[j], twoAbove[j - 2] + 1);
        }
      }
    }
    return rows[from.length() % 3][to.length()];
  }

  private static boolean areSwapped(String from, int end, String to, int toEnd) {
    return from.charAt(end - 1) == to.charAt(toEnd - 2)
        && from.charAt(end - 2) == to.charAt(toEnd - 1);
  }
}
