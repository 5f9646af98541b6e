// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.regex;

/**
 * The characters with which every match of a pattern begins. Index bounds are derived from those of
 * an anchored pattern.
 *
 * @param text empty when there are none
 * @param anchored whether matches begin only at the start of the string
 * @param complete whether these characters suffice for a match
 */
record LiteralPrefix(String text, boolean anchored, boolean complete) {
  static final LiteralPrefix NONE = new LiteralPrefix("", false, false);

  /** Is told the items of a pattern in their order, however they are spelled. */
  static final class Builder {
    /** What has come after the prefix. */
    private enum Rest {
      NOTHING,
      DOT,
      DOT_STAR,
      OTHER
    }

    private static final int REPLACEMENT_CHARACTER = 0xfffd;

    private final StringBuilder text = new StringBuilder();
    private Rest rest = Rest.NOTHING;
    private int lastStart;
    private boolean anchored;
    private boolean hasAlternatives;

    /** An item that matches only at the start of the string. */
    void anchor() {
      if (rest == Rest.NOTHING && text.isEmpty()) {
        anchored = true;
      } else {
        other();
      }
    }

    /** An item that matches only this character. */
    void literal(int codePoint) {
      // prefixes are compared in UTF-8, where these two kinds do not have one spelling
      boolean hasBytes =
          Character.getType(codePoint) != Character.SURROGATE && codePoint != REPLACEMENT_CHARACTER;
      if (rest == Rest.NOTHING && hasBytes) {
        lastStart = text.length();
        text.appendCodePoint(codePoint);
      } else {
        other();
      }
    }

    void dot() {
      rest = rest == Rest.NOTHING ? Rest.DOT : Rest.OTHER;
    }

    /** Any other item, or the start of a group. */
    void other() {
      rest = Rest.OTHER;
    }

    /** A quantifier of the last item, which begins with this sign. */
    void quantifier(char sign, boolean allowsNone) {
      if (rest == Rest.NOTHING && allowsNone) {
        text.setLength(lastStart);
      }
      rest = rest == Rest.DOT && sign == '*' ? Rest.DOT_STAR : Rest.OTHER;
    }

    /** A bar outside of all groups. */
    void alternative() {
      hasAlternatives = true;
    }

    LiteralPrefix build() {
      boolean complete = rest == Rest.NOTHING || rest == Rest.DOT_STAR;
      return hasAlternatives ? NONE : new LiteralPrefix(text.toString(), anchored, complete);
    }
  }
}
