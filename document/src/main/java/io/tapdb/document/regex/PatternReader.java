// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.regex;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a pattern character by character, and decodes escapes that stand for a single character.
 */
final class PatternReader {
  private static final int MAX_CODE_POINT_DIGITS = 8;

  private final String pattern;
  private int at;

  PatternReader(String pattern) {
    this.pattern = pattern;
  }

  boolean hasMore() {
    return at < pattern.length();
  }

  /** The next character, or 0 at the end. */
  char peek() {
    return peek(0);
  }

  /** The character at this distance, or 0 after the end. */
  char peek(int ahead) {
    return at + ahead < pattern.length() ? pattern.charAt(at + ahead) : 0;
  }

  /** Whether the rest of the pattern starts with this text. */
  boolean isAt(String text) {
    return pattern.startsWith(text, at);
  }

  void skip(int characters) {
    at += characters;
  }

  /** Skips this text if the rest of the pattern starts with it. */
  boolean take(String text) {
    if (!isAt(text)) {
      return false;
    }
    at += text.length();
    return true;
  }

  /** The length of the match at this position, 0 for none. */
  int lengthOf(Pattern part) {
    Matcher matcher = part.matcher(pattern).region(at, pattern.length());
    return matcher.lookingAt() ? matcher.end() - at : 0;
  }

  /** The next few characters, for messages. */
  String start() {
    return pattern.substring(at, Math.min(pattern.length(), at + 4));
  }

  int nextCodePoint() {
    if (!hasMore()) {
      throw invalid("it ends in the middle of an escape sequence");
    }
    int codePoint = pattern.codePointAt(at);
    at += Character.charCount(codePoint);
    return codePoint;
  }

  /** The text up to the next of these characters, which is skipped too; null when there is none. */
  String upTo(char closing) {
    int end = pattern.indexOf(closing, at);
    if (end < 0) {
      return null;
    }
    String text = pattern.substring(at, end);
    at = end + 1;
    return text;
  }

  /** Reads up to this many digits in the given base; -1 when there are none. */
  int number(int base, int max) {
    long number = -1;
    for (int i = 0; i < max && hasMore() && Character.digit(peek(), base) >= 0; i++) {
      number =
          Math.min(Integer.MAX_VALUE, Math.max(0, number) * base + Character.digit(peek(), base));
      at++;
    }
    return (int) number;
  }

  /**
   * Reads an escape that stands for one character, starting after the backslash.
   *
   * @return -1 for other escapes, which are not consumed
   */
  int escapedCharacter() {
    char c = peek();
    boolean word = c < 128 && Character.isLetterOrDigit(c);
    if (!word) {
      return nextCodePoint();
    }
    int simple = "aefnrt".indexOf(c);
    if (simple >= 0) {
      at++;
      return "\u0007\u001b\f\n\r\t".charAt(simple);
    }
    return switch (c) {
      case '0' -> number(8, 3);
      case 'c' -> {
        at++;
        int key = nextCodePoint();
        if (key < ' ' || key > '~') {
          throw invalid("\\c must be followed by a printable ASCII character");
        }
        yield Character.toUpperCase(key) ^ 64;
      }
      case 'x' -> {
        at++;
        yield take("{") ? braced(16) : Math.max(0, number(16, 2));
      }
      case 'o' -> {
        if (!take("o{")) {
          throw invalid("missing opening brace after \\o");
        }
        yield braced(8);
      }
      case 'u' -> {
        at++;
        int digits = at;
        int unit = number(16, 4);
        if (at - digits < 4) {
          // most likely a Windows path rather than a character code
          throw invalid("\\u is not followed by four hexadecimal digits");
        }
        yield unit;
      }
      case 'N' -> take("N{U+") ? braced(16) : -1;
      default -> -1;
    };
  }

  /** A character code in braces. */
  private int braced(int base) {
    int number = number(base, MAX_CODE_POINT_DIGITS);
    if (!Character.isValidCodePoint(number) || !take("}")) {
      throw invalid("an escape sequence has no valid character code in its braces");
    }
    return number;
  }

  TapdbException invalid(String why) {
    return new TapdbException(
        QueryErrorCode.REGEX_INVALID, "Regular expression is invalid: " + why);
  }

  TapdbException unsupported(String what) {
    return invalid(what + " is not supported");
  }
}
