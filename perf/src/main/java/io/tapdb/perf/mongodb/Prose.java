// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Text of invented words, whose frequencies follow Zipf's law as those of a language do. Frequent
 * words are short, and letters are about as common as in English.
 */
final class Prose {
  private static final int WORDS = 5000;
  private static final String LETTERS =
      "eeeeeeeeeeeetttttttttaaaaaaaaoooooooiiiiiiinnnnnnnsssssshhhhhhrrrrrrddddllllcccuuummwwffggyyppbvk";

  /** Each word stands here as often as it is frequent, so that drawing one is quick. */
  private static final String[] DRAWN = drawn(1 << 16);

  private Prose() {}

  private static String[] drawn(int size) {
    String[] all = new String[size];
    for (int i = 0; i < size; i++) {
      all[i] = word((int) Math.pow(WORDS, (double) i / size));
    }
    return all;
  }

  private static String word(int rank) {
    RandomGenerator random = new SplittableRandom(rank);
    StringBuilder word = new StringBuilder();
    for (int left = 2 + (int) (Math.log(rank) / 2) + random.nextInt(4); left > 0; left--) {
      word.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
    }
    return word.append(' ').toString();
  }

  static String of(int length, RandomGenerator random) {
    StringBuilder text = new StringBuilder(length + 16);
    while (text.length() < length) {
      text.append(DRAWN[random.nextInt(DRAWN.length)]);
    }
    return text.substring(0, length);
  }
}
