// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import io.tapdb.document.bson.Doc;

/**
 * An error reported to the client: it carries the code, a message that says what is wrong and how
 * to fix it, and sometimes further fields for the reply.
 *
 * <p>It is an ordinary reply and has no stack trace. A broken invariant is an {@link
 * IllegalStateException} instead.
 */
public final class TapdbException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Messages quote users' values, and are copied into replies, the log and the profile. */
  private static final int MAX_MESSAGE_CHARS = 32 * 1024;

  private final AnyErrorCode code;
  private final transient Doc details;

  public TapdbException(AnyErrorCode code, String message) {
    this(code, message, Doc.EMPTY);
  }

  /**
   * An error with further fields.
   *
   * @param details fields for the reply in addition to code and message, such as the key pattern of
   *     a duplicate
   */
  public TapdbException(AnyErrorCode code, String message, Doc details) {
    super(shortened(message), null, false, false);
    this.code = code;
    this.details = details;
  }

  /**
   * Leaves out the middle of a long message. It cuts between words, because the log would not
   * recognise the password in half a URI.
   */
  private static String shortened(String message) {
    if (message == null || message.length() <= MAX_MESSAGE_CHARS) {
      return message;
    }
    int head = message.lastIndexOf(' ', MAX_MESSAGE_CHARS / 2) + 1;
    int tail = message.indexOf(' ', message.length() - MAX_MESSAGE_CHARS / 4);
    return message.substring(0, head) + "[...]" + (tail < 0 ? "" : message.substring(tail));
  }

  public AnyErrorCode code() {
    return code;
  }

  public Doc details() {
    return details;
  }
}
