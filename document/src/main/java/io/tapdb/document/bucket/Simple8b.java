// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bucket;

import java.nio.ByteBuffer;

/**
 * Signed numbers of up to 128 bits, and gaps, packed into words of 64 bits.
 *
 * <p>The lowest four bits of a word select the width of its slots. A slot of ones is a gap.
 * Selectors 7 and 8 leave four more bits, which can select slots that end with a count of trailing
 * zeros. Selector 15 repeats the previous slot. The sign is the lowest bit of a number.
 */
final class Simple8b {
  private static final int[] WIDTHS = {0, 1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 15, 20, 30, 60};
  private static final int[] WIDTHS_OF_7 = {7, 6, 7, 8, 9, 11, 14, 18, 28, 56, 0, 0, 0, 0, 0, 0};
  private static final int[] WIDTHS_OF_8 = {
    8, 8, 9, 11, 14, 18, 28, 56, 9, 11, 14, 18, 28, 56, 0, 0
  };
  private static final int RUN = 15;
  private static final int RUN_UNIT = 120;

  private final Unpacking unpacking;
  private ByteBuffer words;
  private long slots;
  private int slotsLeft;

  /** Zero in a run. */
  private int width;

  private int countBits;
  private int zerosPerCount;
  private boolean gap;
  private long digits;
  private int zeros;

  Simple8b(Unpacking unpacking) {
    this.unpacking = unpacking;
  }

  /** Goes on with these words; a run at their start repeats the last slot before them. */
  void continueWith(ByteBuffer more) {
    words = more;
  }

  boolean isExhausted() {
    return slotsLeft == 0 && (words == null || !words.hasRemaining());
  }

  /** Moves to the next slot, and says whether it has a number. */
  boolean advance() {
    if (slotsLeft == 0) {
      load(words.getLong());
    }
    slotsLeft--;
    if (width > 0) {
      long ones = (1L << width) - 1;
      long slot = slots & ones;
      slots >>>= width;
      gap = slot == ones;
      digits = slot >>> countBits;
      zeros = (int) (slot & ((1L << countBits) - 1)) * zerosPerCount;
    }
    return !gap;
  }

  boolean isZero() {
    return digits == 0;
  }

  /** The lower half of the number. */
  long low() {
    return zeros == 0 ? (digits >>> 1) ^ -(digits & 1) : shifted(zeros - 1);
  }

  long high() {
    return zeros == 0 ? -(digits & 1) : shifted(zeros - 1 - Long.SIZE);
  }

  private long shifted(int left) {
    if (Math.abs(left) >= Long.SIZE) {
      return 0;
    }
    return left >= 0 ? digits << left : digits >>> -left;
  }

  private void load(long word) {
    int selector = (int) word & 15;
    int extension = (int) word >> 4 & 15;
    if (selector == RUN) {
      width = 0;
      slotsLeft = (extension + 1) * RUN_UNIT;
      return;
    }
    width =
        switch (selector) {
          case 7 -> WIDTHS_OF_7[extension];
          case 8 -> WIDTHS_OF_8[extension];
          default -> WIDTHS[selector];
        };
    unpacking.require(width > 0, "a column has an unknown selector");
    boolean isExtended = selector == 7 || selector == 8;
    countBits = 0;
    if (isExtended && extension > 0) {
      countBits = selector == 8 && extension >= 8 ? 5 : 4;
      zerosPerCount = selector == 8 ? 4 : 1;
    }
    int header = isExtended ? 8 : 4;
    slots = word >>> header;
    slotsLeft = (Long.SIZE - header) / width;
  }
}
