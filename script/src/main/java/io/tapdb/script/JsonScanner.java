// SPDX-License-Identifier: Apache-2.0
package io.tapdb.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tapdb.invariant.io.LargeBuffers;

/**
 * Reads the tokens of what {@code JSON.stringify} writes, in UTF-8 and without spaces. Other text
 * throws {@link IllegalArgumentException} or {@link IndexOutOfBoundsException}.
 */
final class JsonScanner {
  private static final int MAX_EXACT_DIGITS = 15;
  private static final int ESCAPE_DIGITS = 4;
  private static final char REPLACEMENT = '\uFFFD';

  private final byte[] text;
  private int at;

  JsonScanner(byte[] text) {
    this.text = text;
  }

  char peek() {
    return (char) text[at];
  }

  boolean skip(char wanted) {
    boolean found = text[at] == wanted;
    at += found ? 1 : 0;
    return found;
  }

  void expect(char wanted) {
    if (!skip(wanted)) {
      throw new IllegalArgumentException("no " + wanted + " at " + at);
    }
  }

  /** Reads the word, and returns its meaning. */
  <T> T word(String word, T meaning) {
    for (int i = 0; i < word.length(); i++) {
      expect(word.charAt(i));
    }
    return meaning;
  }

  double number() {
    int start = at;
    long whole = 0;
    boolean isWhole = true;
    for (; at < text.length && text[at] != ',' && text[at] != ']'; at++) {
      isWhole &= text[at] >= '0' && text[at] <= '9';
      whole = whole * 10 + (text[at] - '0');
    }
    return isWhole && at > start && at - start <= MAX_EXACT_DIGITS
        ? (double) whole
        : Double.parseDouble(new String(text, start, at - start, ISO_8859_1));
  }

  String string() {
    expect('"');
    String plain = untilEscapeOrEnd();
    if (skip('"')) {
      return plain;
    }
    return LargeBuffers.take(text.length - at, () -> withEscapes(plain));
  }

  private String withEscapes(String beginning) {
    StringBuilder all = new StringBuilder(beginning);
    while (skip('\\')) {
      all.append(escaped()).append(untilEscapeOrEnd());
    }
    expect('"');
    return all.toString();
  }

  private String untilEscapeOrEnd() {
    int start = at;
    while (text[at] != '"' && text[at] != '\\') {
      at++;
    }
    return LargeBuffers.string(text, start, at - start);
  }

  private char escaped() {
    char kind = (char) text[at++];
    return switch (kind) {
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> {
        char unit = (char) Integer.parseInt(new String(text, at, ESCAPE_DIGITS, ISO_8859_1), 16);
        at += ESCAPE_DIGITS;
        // only half a pair is escaped, and UTF-8 has no form for that
        yield Character.isSurrogate(unit) ? REPLACEMENT : unit;
      }
      default -> kind;
    };
  }
}
