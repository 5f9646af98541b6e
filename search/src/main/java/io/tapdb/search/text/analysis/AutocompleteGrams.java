// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import io.tapdb.document.search.text.Indexed;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.lucene.analysis.TokenFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.OffsetAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.util.IntsRefBuilder;

/**
 * Turns words into the grams of {@code autocomplete}. The words count as one text with single
 * spaces, so a gram may reach into the next words: that is how a query finds words in sequence.
 */
public final class AutocompleteGrams extends TokenFilter {
  /** A word, by its place in {@link #text} and in the original. */
  private record Word(int from, int to, int startOffset, int endOffset) {}

  private final CharTermAttribute term = addAttribute(CharTermAttribute.class);
  private final OffsetAttribute offset = addAttribute(OffsetAttribute.class);
  private final PositionIncrementAttribute step = addAttribute(PositionIncrementAttribute.class);
  private final Indexed.Autocomplete type;
  private final Deque<Word> ahead = new ArrayDeque<>();
  private final IntsRefBuilder text = new IntsRefBuilder();
  private boolean exhausted;
  private Word word;
  private boolean wordBegun;

  /** Where the next gram begins, or ends if the grams lie at the ends of words. */
  private int anchor;

  private int size;

  AutocompleteGrams(TokenStream words, Indexed.Autocomplete type) {
    super(words);
    this.type = type;
  }

  /** The gram that a query looks for: a text that is longer than any is cut. */
  public static String longest(String text, Indexed.Autocomplete type) {
    if (text.codePointCount(0, text.length()) <= type.maxGrams()) {
      return text;
    }
    return type.grams() == Indexed.Grams.AT_END
        ? text.substring(text.offsetByCodePoints(text.length(), -type.maxGrams()))
        : text.substring(0, text.offsetByCodePoints(0, type.maxGrams()));
  }

  /** See {@link Analysis#growth}. */
  static double growth(Indexed.Autocomplete type) {
    int startsInWord = type.grams() == Indexed.Grams.ANYWHERE ? 4 : 1;
    return startsInWord * growth(type.minGrams(), type.maxGrams());
  }

  static double growth(int min, int max) {
    return (max - min + 1) * Math.ceil(max / 32.0);
  }

  @Override
  public boolean incrementToken() throws IOException {
    while (word != null || nextWord()) {
      int from = type.grams() == Indexed.Grams.AT_END ? anchor - size : anchor;
      if (size <= type.maxGrams() && from >= 0 && from + size <= text.length()) {
        emit(from, from + size++);
        return true;
      }
      size = type.minGrams();
      if (type.grams() != Indexed.Grams.ANYWHERE || ++anchor >= word.to) {
        word = null;
      }
    }
    return false;
  }

  private void emit(int from, int to) {
    clearAttributes();
    for (int i = from; i < to; i++) {
      int letter = text.intAt(i);
      if (Character.isBmpCodePoint(letter)) {
        term.append((char) letter);
      } else {
        term.append(Character.toString(letter));
      }
    }
    offset.setOffset(word.startOffset, word.endOffset);
    step.setPositionIncrement(wordBegun ? 0 : 1);
    wordBegun = true;
  }

  /** Takes the next word, and reads as far as its grams may reach. */
  private boolean nextWord() throws IOException {
    while (!exhausted && (ahead.isEmpty() || text.length() < ahead.peek().to + type.maxGrams())) {
      exhausted = !input.incrementToken();
      if (!exhausted) {
        if (text.length() > 0) {
          text.append(' ');
        }
        int from = text.length();
        term.codePoints().forEach(text::append);
        ahead.add(new Word(from, text.length(), offset.startOffset(), offset.endOffset()));
      }
    }
    word = ahead.poll();
    if (word != null) {
      anchor = type.grams() == Indexed.Grams.AT_END ? word.to : word.from;
      size = type.minGrams();
      wordBegun = false;
    }
    return word != null;
  }

  @Override
  public void reset() throws IOException {
    super.reset();
    ahead.clear();
    text.clear();
    exhausted = false;
    word = null;
  }
}
