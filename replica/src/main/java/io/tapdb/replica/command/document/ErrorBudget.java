// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.document;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;

/**
 * Limits what the errors of one batch take together, in memory and in the reply: each may quote a
 * large value. Later errors keep only their codes.
 */
final class ErrorBudget {
  private static final int MAX_MESSAGE_BYTES = 1 << 20;

  /** For the further fields, such as the values of a duplicate key. */
  private static final int MAX_DETAIL_BYTES = 8 << 20;

  private long messageBytes;
  private long detailBytes;

  /** The error without what no longer fits. */
  TapdbException trimmed(TapdbException error) {
    String message = messageBytes > MAX_MESSAGE_BYTES ? "" : error.getMessage();
    Doc details = detailBytes > MAX_DETAIL_BYTES ? Doc.EMPTY : error.details();
    messageBytes += message.length();
    detailBytes += details.length();
    return new TapdbException(error.code(), message, details);
  }
}
