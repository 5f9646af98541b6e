// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.HexFormat;

/**
 * A place between two changes: everything up to there has been seen. It means the same on every
 * member. As a document it is {@code {_data: TEXT}}, where texts of one {@link TokenForm} sort like
 * the places.
 *
 * @param timestamp of the oplog entry
 * @param number the change in that entry, {@link #WHOLE_ENTRY} or {@link #ANY_TIME}
 * @param kind which event of that change
 * @param fragment how many fragments of the event have been seen, if it is split
 */
public record ResumeToken(long timestamp, int number, Kind kind, int fragment) {
  /** The number of the place behind all changes of an entry. */
  static final int WHOLE_ENTRY = -1;

  /**
   * The number of the place for a time that a client has chosen, at which there need not be an
   * entry.
   */
  static final int ANY_TIME = -2;

  private static final int DIGITS = 26;
  private static final int FRAGMENT_DIGITS = 8;
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /** What lies before a place, in the order in which clients get it. */
  public enum Kind {
    /** A part of the event of a change. */
    FRAGMENT(0),
    CHANGE(1),
    /** The event after a change that ends the stream. */
    INVALIDATE(2);

    /** Its number in texts. */
    private final int code;

    Kind(int code) {
      this.code = code;
    }

    private static Kind of(int code) {
      for (Kind kind : values()) {
        if (kind.code == code) {
          return kind;
        }
      }
      return null;
    }
  }

  ResumeToken(long timestamp, int number, Kind kind) {
    this(timestamp, number, kind, 0);
  }

  /** The place behind an entry. */
  public static ResumeToken behind(long timestamp) {
    return new ResumeToken(timestamp, WHOLE_ENTRY, Kind.CHANGE);
  }

  /** The place before everything that happened at that time or later. */
  public static ResumeToken before(long timestamp) {
    return new ResumeToken(timestamp == 0 ? 0 : timestamp - 1, ANY_TIME, Kind.CHANGE);
  }

  /**
   * Reads a token that a client sent back.
   *
   * @param field the option that it was given for
   */
  public static ResumeToken parse(String field, Value given) {
    String text = plain(digits(field, given));
    Kind kind = text.length() < DIGITS ? null : Kind.of(HexFormat.fromHexDigits(text, 24, DIGITS));
    int rest = kind == Kind.FRAGMENT ? FRAGMENT_DIGITS : 0;
    if (kind == null || text.length() != DIGITS + rest) {
      throw refused(ErrorCode.INVALID_RESUME_TOKEN, field, "is not one of this server's: " + text);
    }
    int fragment = HexFormat.fromHexDigits(text, DIGITS, DIGITS + rest);
    if (fragment < 0) {
      throw refused(ErrorCode.INVALID_RESUME_TOKEN, field, "names no fragment: " + text);
    }
    return new ResumeToken(
        HexFormat.fromHexDigitsToLong(text, 0, 16),
        HexFormat.fromHexDigits(text, 16, 24),
        kind,
        fragment);
  }

  private static String digits(String field, Value given) {
    if (!given.isDocument()) {
      throw refused(ErrorCode.TYPE_MISMATCH, field, "is not an object: " + given);
    }
    Value data = given.doc().get("_data");
    if (!data.isString()) {
      throw refused(AnyErrorCode.of(40647), field, "has no _data: " + given);
    }
    String text = data.string();
    if (text.isEmpty()) {
      throw refused(AnyErrorCode.of(40649), field, "is empty");
    }
    if (text.length() % 2 != 0 || !text.chars().allMatch(HexFormat::isHexDigit)) {
      throw refused(ErrorCode.FAILED_TO_PARSE, field, "is not a valid hex string: " + text);
    }
    return text;
  }

  /** The length tells the forms apart: in 2039 a plain text begins like a typed one. */
  static boolean isTyped(String text) {
    String type = TokenForm.TYPED.prefix;
    int rest = text.length() - type.length();
    return text.startsWith(type) && (rest == DIGITS || rest == DIGITS + FRAGMENT_DIGITS);
  }

  private static String plain(String text) {
    return isTyped(text) ? text.substring(TokenForm.TYPED.prefix.length()) : text;
  }

  private static TapdbException refused(AnyErrorCode code, String field, String problem) {
    return new TapdbException(code, "the resume token of " + field + " " + problem);
  }

  /** The last operation of its entry that has been seen whole; the largest number for all. */
  public int lastSeen() {
    if (number < 0 || kind == Kind.INVALIDATE) {
      return Integer.MAX_VALUE;
    }
    return kind == Kind.FRAGMENT ? number - 1 : number;
  }

  /** Whether the place lies before an event. */
  public boolean isBefore(ResumeToken event) {
    int order = Long.compareUnsigned(timestamp, event.timestamp);
    if (order == 0) {
      order = Integer.compareUnsigned(number, event.number);
    }
    return order < 0 || (order == 0 && kind.compareTo(event.kind) < 0);
  }

  /** The token as it is stored. */
  public Doc toDoc() {
    return TokenForm.PLAIN.write(this);
  }

  String text() {
    String text =
        HEX.toHexDigits(timestamp) + HEX.toHexDigits(number) + HEX.toHexDigits((byte) kind.code);
    return kind == Kind.FRAGMENT ? text + HEX.toHexDigits(fragment) : text;
  }
}
