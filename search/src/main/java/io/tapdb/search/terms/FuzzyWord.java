// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.terms;

import io.tapdb.document.search.text.Operator;
import java.util.Arrays;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.UnicodeUtil;
import org.apache.lucene.util.automaton.Automaton;
import org.apache.lucene.util.automaton.LevenshteinAutomata;

/**
 * A word, and how far terms are from it. An edit inserts, deletes or replaces a letter, or swaps
 * two neighbours.
 *
 * <p>The automaton for all terms near a long word would take hundreds of megabytes. So an automaton
 * only finds candidates, by the word's first letters, and those are compared with all of it.
 */
final class FuzzyWord {
  /** How many letters after the fixed prefix the automaton knows. */
  private static final int HEAD = 12;

  /** What makes two of them the same. */
  record Key(String word, Operator.Fuzzy fuzzy) {
    @Override
    public String toString() {
      return word + "~" + fuzzy.maxEdits();
    }
  }

  private final Key key;
  private final int[] letters;
  private final int fixed;
  private final int maxEdits;

  /** The letters of the term that is being compared. */
  private final int[] other;

  private int otherLength;

  FuzzyWord(String word, Operator.Fuzzy fuzzy) {
    key = new Key(word, fuzzy);
    letters = word.codePoints().toArray();
    fixed = Math.min(fuzzy.prefixLength(), letters.length);
    maxEdits = fuzzy.maxEdits();
    other = new int[letters.length + maxEdits];
  }

  Key key() {
    return key;
  }

  /** Accepts the terms near the word, or only their beginnings if the word {@link #isLong}. */
  Automaton head() {
    int[] head = Arrays.copyOfRange(letters, fixed, Math.min(letters.length, fixed + HEAD));
    return new LevenshteinAutomata(head, Character.MAX_CODE_POINT, true)
        .toAutomaton(maxEdits, new String(letters, 0, fixed));
  }

  boolean isLong() {
    return letters.length > fixed + HEAD;
  }

  /** How many edits make a term of the word; negative if that takes too many. */
  int editsTo(BytesRef term) {
    if (term.length < letters.length - maxEdits || term.length > 4 * other.length) {
      return -1;
    }
    otherLength = UnicodeUtil.codePointCount(term);
    if (Math.abs(otherLength - letters.length) > maxEdits || otherLength < fixed) {
      return -1;
    }
    UnicodeUtil.UTF8toUTF32(term, other);
    if (Arrays.equals(letters, 0, fixed, other, 0, fixed)) {
      for (int edits = 0; edits <= maxEdits; edits++) {
        if (isWithin(edits, fixed, fixed)) {
          return edits;
        }
      }
    }
    return -1;
  }

  /** Lucene's measure: the share of the shorter one that needs no edit. */
  float similarity(BytesRef term, int edits) {
    int shorter = Math.min(letters.length, UnicodeUtil.codePointCount(term));
    return edits == 0 ? 1 : 1 - (float) edits / shorter;
  }

  /** Compares the rests of both, and tries each kind of edit where they first differ. */
  private boolean isWithin(int edits, int ownStart, int otherStart) {
    int i = ownStart;
    int j = otherStart;
    while (i < letters.length && j < otherLength && letters[i] == other[j]) {
      i++;
      j++;
    }
    if (i == letters.length || j == otherLength) {
      return letters.length - i + otherLength - j <= edits;
    }
    return edits > 0
        && (isWithin(edits - 1, i + 1, j + 1)
            || isWithin(edits - 1, i + 1, j)
            || isWithin(edits - 1, i, j + 1)
            || (areSwapped(i, j) && isWithin(edits - 1, i + 2, j + 2)));
  }

  private boolean areSwapped(int i, int j) {
    return i + 1 < letters.length
        && j + 1 < otherLength
        && letters[i] == other[j + 1]
        && letters[i + 1] == other[j];
  }
}
