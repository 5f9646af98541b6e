// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.document;

import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;

/**
 * Limits what the errors of one batch take together: each may quote a large value. Later errors
 * lose their messages. Further fields, such as the values of a duplicate key, are charged to the
 * request, and left out only if it finds no room.
 */
final class ErrorBudget {
  private static final int MAX_MESSAGE_BYTES = 1 << 20;

  private final Reservation memory;
  private long messageBytes;

  ErrorBudget(Reservation memory) {
    this.memory = memory;
  }

  /** The error without what no longer fits. */
  TapdbException trimmed(TapdbException error) {
    String message = messageBytes > MAX_MESSAGE_BYTES ? "" : error.getMessage();
    // they exist once here and once in the reply
    Doc details = memory.tryGrow(2L * error.details().length()) ? error.details() : Doc.EMPTY;
    messageBytes += message.length();
    return new TapdbException(error.code(), message, details);
  }
}
