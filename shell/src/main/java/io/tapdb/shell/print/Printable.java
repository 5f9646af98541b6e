// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.print;

import java.util.Locale;

/**
 * Escapes the characters in names and messages that a terminal would obey instead of showing:
 * control characters, line separators, and those that change the direction of text.
 */
public final class Printable {
  private Printable() {}

  /** The text on one line. */
  public static String line(String text) {
    return escaped(text, "");
  }

  /** The text with its line breaks and tabs. */
  public static String lines(String text) {
    return escaped(text, "\n\t");
  }

  private static String escaped(String text, String kept) {
    StringBuilder out = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (kept.indexOf(c) >= 0) {
        out.append(c);
      } else {
        append(out, c);
      }
    }
    return out.toString();
  }

  /** Appends a character, or its escape sequence in JavaScript. */
  static void append(StringBuilder out, char c) {
    switch (c) {
      case '\n' -> out.append("\\n");
      case '\r' -> out.append("\\r");
      case '\t' -> out.append("\\t");
      default -> {
        if (isObeyed(c)) {
          out.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
        } else {
          out.append(c);
        }
      }
    }
  }

  private static boolean isObeyed(char c) {
    return Character.isISOControl(c)
        || (c >= 0x2028 && c <= 0x202e)
        || (c >= 0x2066 && c <= 0x2069)
        || c == 0xfeff;
  }
}
