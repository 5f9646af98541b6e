// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.collation;

import com.ibm.icu.lang.UCharacter;
import com.ibm.icu.lang.UCharacterCategory;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;

/**
 * Limits the runs of combining marks in a string. ICU may look at every pair of marks in a run, to
 * reorder or to contract them, and cannot be interrupted meanwhile.
 */
final class MarkRuns {
  /** No shorter string can exceed the limit. */
  static final int SAFE_BYTES = 4000;

  /** As many as one run of 2,000 marks has; some tens of milliseconds. */
  private static final long MAX_PAIRS = 2_000_000;

  /** Unicode's stream-safe format admits 30. */
  private static final int FREE_RUN = 32;

  private static final int FIRST_DIACRITIC = 0x300;
  private static final int LAST_DIACRITIC = 0x36f;

  private MarkRuns() {}

  /** Throws if the runs are too long. */
  static void check(String text) {
    long pairs = 0;
    int run = 0;
    int repeats = 0;
    int previous = 0;
    for (int i = 0; i < text.length(); i += Character.charCount(previous)) {
      int point = text.codePointAt(i);
      run = point >= FIRST_DIACRITIC && isMark(point) ? run + 1 : 0;
      // copies of a plain diacritic are neither reordered nor contracted with each other
      repeats = point == previous && point <= LAST_DIACRITIC ? repeats + 1 : 0;
      pairs += Math.max(0, run - repeats - FREE_RUN);
      previous = point;
    }
    if (pairs > MAX_PAIRS) {
      throw new TapdbException(
          ErrorCode.EXCEEDED_MEMORY_LIMIT,
          "a string has too many combining marks in a row to be compared with a collation; the"
              + " limit is about 2000");
    }
  }

  private static boolean isMark(int point) {
    int type = UCharacter.getType(point);
    return type == UCharacterCategory.NON_SPACING_MARK
        || type == UCharacterCategory.COMBINING_SPACING_MARK;
  }
}
