// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.text.SearchError;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A regular expression that gives up if it backtracks too much. Lucene's own filters do not, and
 * one such text would stop the thread that all indexes share.
 */
final class BoundedRegex {
  private static final long LOOKS = 1_000_000;
  private static final long LOOKS_PER_CHARACTER = 200;

  private final Pattern pattern;

  private BoundedRegex(Pattern pattern) {
    this.pattern = pattern;
  }

  static BoundedRegex of(Doc step) {
    return new BoundedRegex(Pattern.compile(step.get("pattern").string()));
  }

  Matcher matcher(String text) {
    return pattern.matcher(new Text(text));
  }

  /** Finds the next match of a {@link #matcher}. */
  boolean find(Matcher matcher) {
    try {
      return matcher.find();
    } catch (StackOverflowError tooDeep) {
      throw gaveUp();
    }
  }

  String replace(String text, String replacement, boolean all) {
    Matcher matcher = matcher(text);
    StringBuilder result = new StringBuilder();
    try {
      for (boolean more = true; more && find(matcher); more = all) {
        matcher.appendReplacement(result, replacement);
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException noSuchGroup) {
      throw SearchError.of("an analyzer's replacement is wrong: " + noSuchGroup.getMessage());
    }
    return matcher.appendTail(result).toString();
  }

  private TapdbException gaveUp() {
    return SearchError.of("an analyzer's pattern backtracks too much on this text: " + pattern);
  }

  private final class Text implements CharSequence {
    private final String text;
    private long looksLeft;

    Text(String text) {
      this.text = text;
      looksLeft = LOOKS + LOOKS_PER_CHARACTER * text.length();
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public char charAt(int index) {
      if (--looksLeft < 0) {
        throw gaveUp();
      }
      return text.charAt(index);
    }

    @Override
    public CharSequence subSequence(int from, int to) {
      return text.substring(from, to);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
