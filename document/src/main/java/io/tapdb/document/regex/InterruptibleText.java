// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.regex;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import io.tapdb.invariant.io.LargeBuffers;
import java.nio.charset.StandardCharsets;

/**
 * A text that counts the matcher's accesses, and regularly checks for interrupts.
 *
 * <p>ASCII text is read in place, byte by byte; other text is decoded first.
 */
final class InterruptibleText implements CharSequence {
  private static final int LOOKS_BETWEEN_CHECKS = 4096;

  /** The minimum number of checks, which is enough for a few seconds on any text. */
  private static final int MIN_LIMIT = 250_000;

  /**
   * Additional accesses per character: an alternation of many words reads each character once per
   * word.
   */
  private static final long LOOKS_PER_CHARACTER = 1000;

  private final byte[] ascii;
  private final int start;
  private final String decoded;
  private final int length;
  private final Operation operation;
  private int looks;
  private int checks;

  private InterruptibleText(byte[] ascii, int start, int length, Operation operation) {
    this.ascii = ascii;
    this.start = start;
    this.decoded = null;
    this.length = length;
    this.operation = operation;
  }

  private InterruptibleText(String decoded, Operation operation) {
    this.ascii = null;
    this.start = 0;
    this.decoded = decoded;
    this.length = decoded.length();
    this.operation = operation;
  }

  static InterruptibleText of(Value text, Operation operation) {
    byte[] bytes = text.bytes();
    int from = text.offset() + 4;
    int length = text.length() - 5;
    for (int i = from; i < from + length; i++) {
      if (bytes[i] < 0) {
        return new InterruptibleText(LargeBuffers.string(bytes, from, length), operation);
      }
    }
    return new InterruptibleText(bytes, from, length, operation);
  }

  static InterruptibleText of(String text, Operation operation) {
    return new InterruptibleText(text, operation);
  }

  /** The number of checks after which a match on a text of this length is aborted. */
  static int maxChecks(int length) {
    return (int) (MIN_LIMIT + length * LOOKS_PER_CHARACTER / LOOKS_BETWEEN_CHECKS);
  }

  @Override
  public int length() {
    look();
    return length;
  }

  @Override
  public char charAt(int index) {
    look();
    return ascii != null ? (char) ascii[start + index] : decoded.charAt(index);
  }

  /** Like {@link String#indexOf(String, int)}, for a text that is short and not empty. */
  int indexOf(String wanted, int from) {
    if (ascii == null) {
      return decoded.indexOf(wanted, from);
    }
    char first = wanted.charAt(0);
    int last = start + length - wanted.length();
    for (int at = start + from; at <= last; at++) {
      if (ascii[at] == first && continuesAt(at, wanted)) {
        return at - start;
      }
    }
    return -1;
  }

  private boolean continuesAt(int at, String wanted) {
    int same = 1;
    while (same < wanted.length() && ascii[at + same] == wanted.charAt(same)) {
      same++;
    }
    return same == wanted.length();
  }

  private void look() {
    if (++looks >= LOOKS_BETWEEN_CHECKS) {
      looks = 0;
      operation.meter().checkNow();
      if (++checks > maxChecks(length)) {
        throw new TapdbException(
            QueryErrorCode.REGEX_GAVE_UP,
            "Error occurred while executing the regular expression: it backtracks too much on this"
                + " text");
      }
    }
  }

  @Override
  public CharSequence subSequence(int from, int to) {
    return toString().substring(from, to);
  }

  @Override
  public String toString() {
    return ascii == null ? decoded : new String(ascii, start, length, StandardCharsets.ISO_8859_1);
  }
}
