// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.request;

import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;

/**
 * Limits what the errors of one batch take together: each may quote a large value. Later errors
 * lose their messages. Further fields, such as the values of a duplicate key, are charged to the
 * request, and left out if it finds no room, or beyond 24 MiB: a reply grows by doubling.
 */
public final class ErrorBudget {
  private static final int MAX_MESSAGE_BYTES = 1 << 20;
  private static final int MAX_DETAIL_BYTES = 24 << 20;

  private final Reservation memory;
  private long messageBytes;
  private long detailBytes;

  public ErrorBudget(Reservation memory) {
    this.memory = memory;
  }

  /** The error without what no longer fits. */
  public TapdbException trimmed(TapdbException error) {
    // they exist once here and once in the reply
    int bytes = error.details().length();
    boolean fits = detailBytes < MAX_DETAIL_BYTES && memory.tryGrow(2L * bytes);
    detailBytes += fits ? bytes : 0;
    Doc details = fits ? error.details() : Doc.EMPTY;
    return shortened(new TapdbException(error.code(), error.getMessage(), details));
  }

  /** The same for an error whose further fields are charged already. */
  public TapdbException shortened(TapdbException error) {
    if (messageBytes > MAX_MESSAGE_BYTES) {
      return new TapdbException(error.code(), "", error.details());
    }
    messageBytes += error.getMessage().length();
    return error;
  }
}
