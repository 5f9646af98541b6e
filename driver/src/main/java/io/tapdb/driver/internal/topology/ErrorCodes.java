// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.topology;

import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapWriteException;
import java.util.Set;

/** What error codes say about the state of a server, and about retrying. */
public final class ErrorCodes {
  private static final int NOT_WRITABLE_PRIMARY = 10107;

  /** The server is not the primary. */
  private static final Set<Integer> NOT_PRIMARY = Set.of(NOT_WRITABLE_PRIMARY, 13435, 10058);

  /** The server changes its state: shutting down, stepping down, rolling back. */
  private static final Set<Integer> RECOVERING = Set.of(11600, 11602, 13436, 189, 91);

  /** Other errors after which a read may succeed on another server or a moment later. */
  private static final Set<Integer> PASSING = Set.of(6, 7, 89, 134, 262, 9001);

  private ErrorCodes() {}

  /** Whether the error shows that the known state of the server is outdated. */
  static boolean contradictsState(TapCommandException failure) {
    return !(failure instanceof TapWriteException)
        && (NOT_PRIMARY.contains(failure.code()) || RECOVERING.contains(failure.code()));
  }

  /** Whether a read is retried after this error. */
  public static boolean isPassing(TapCommandException failure) {
    return contradictsState(failure) || PASSING.contains(failure.code());
  }

  /** Whether a retryable write is retried after this error. */
  public static boolean isRetryable(TapCommandException failure) {
    return failure.errorLabels().contains("RetryableWriteError") || isRefusal(failure);
  }

  /**
   * Whether the error guarantees that a single write was not started. Only the refusal of the whole
   * command because the server is not the primary does; all other codes may occur in the middle of
   * it.
   */
  static boolean isRefusal(TapCommandException failure) {
    return failure.getClass() == TapCommandException.class
        && failure.code() == NOT_WRITABLE_PRIMARY
        && !failure.reply().containsKey("n")
        && !failure.reply().containsKey("writeConcernError");
  }
}
