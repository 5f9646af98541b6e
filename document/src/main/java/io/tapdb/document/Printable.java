// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Escapes the characters in names and messages that a terminal would obey instead of showing, or
 * that XML forbids: control characters, line separators, and those that change the direction of
 * text.
 */
public final class Printable {
  private static final String OBEYED =
      "[\\p{Cc}\\x{2028}-\\x{202e}\\x{2066}-\\x{2069}\\x{feff}\\x{fffe}\\x{ffff}]";

  private static final Pattern IN_LINE = Pattern.compile(OBEYED);

  /** Also the backslash of what looks like an escape sequence. */
  private static final Pattern IN_NAME = Pattern.compile(OBEYED + "|\\\\(?=u\\p{XDigit}{4})");

  private Printable() {}

  /** The text on one line. */
  public static String line(String text) {
    return IN_LINE.matcher(text).replaceAll(Printable::escape);
  }

  /** The same for a name that serves as a key: different names stay different. */
  public static String name(String name) {
    return IN_NAME.matcher(name).replaceAll(Printable::escape);
  }

  private static String escape(MatchResult character) {
    return String.format(Locale.ROOT, "\\\\u%04x", (int) character.group().charAt(0));
  }
}
