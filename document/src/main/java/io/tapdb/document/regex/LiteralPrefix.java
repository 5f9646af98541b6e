// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.regex;

/**
 * The literal prefix of an anchored pattern, from which index bounds are derived.
 *
 * @param text the prefix of every match, empty when there is none
 * @param complete whether every string with this prefix matches
 */
record LiteralPrefix(String text, boolean complete) {
  private static final LiteralPrefix NONE = new LiteralPrefix("", false);
  private static final String META = "^$.[]|()?*+{}";

  static LiteralPrefix of(String pattern, String options) {
    if (hasOtherSpellings(pattern, options)) {
      return NONE;
    }
    int start;
    if (pattern.startsWith("\\A")) {
      start = 2;
    } else if (pattern.startsWith("^") && options.indexOf('m') < 0) {
      start = 1;
    } else {
      return NONE;
    }
    return literal(pattern, start);
  }

  /** What every match of a pattern without an anchor begins with; empty if that is not known. */
  static String ofMatches(String pattern, String options) {
    return hasOtherSpellings(pattern, options) || pattern.contains("\\G")
        ? ""
        : literal(pattern, 0).text();
  }

  private static boolean hasOtherSpellings(String pattern, String options) {
    return options.indexOf('i') >= 0 || options.indexOf('x') >= 0 || pattern.indexOf('|') >= 0;
  }

  private static LiteralPrefix literal(String pattern, int start) {
    StringBuilder text = new StringBuilder();
    int last = 0;
    int at = start;
    while (at < pattern.length()) {
      int c = pattern.codePointAt(at);
      int next = at + Character.charCount(c);
      if (c == '\\') {
        if (next == pattern.length() || isWordCharacter(pattern.charAt(next))) {
          // \Q...\E may be empty, and then a quantifier applies to the character before it
          boolean quotes = pattern.startsWith("E", next) || pattern.startsWith("Q", next);
          text.setLength(quotes ? last : text.length());
          return new LiteralPrefix(text.toString(), false);
        }
        c = pattern.codePointAt(next);
        next += Character.charCount(c);
      } else if (META.indexOf(c) >= 0) {
        // the character before may be optional, by this quantifier or by one after this comment
        boolean optional = c == '*' || c == '?' || c == '{' || pattern.startsWith("(?#", at);
        text.setLength(optional ? last : text.length());
        return new LiteralPrefix(text.toString(), false);
      }
      last = text.length();
      text.appendCodePoint(c);
      at = next;
    }
    return new LiteralPrefix(text.toString(), true);
  }

  private static boolean isWordCharacter(char c) {
    return c > 127 || Character.isLetterOrDigit(c);
  }
}
