// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;

/**
 * Whether a lane accepts writes: open in one term, or closed with an error for writers.
 *
 * <p>A write belongs to the gate instance that admitted it: once that has been replaced, the write
 * must not be committed, whatever its plan was based on.
 */
final class WriteGate {
  private final long term;
  private final ErrorCode code;
  private final String why;

  private WriteGate(long term, ErrorCode code, String why) {
    this.term = term;
    this.code = code;
    this.why = why;
  }

  static WriteGate open(long term) {
    return new WriteGate(term, null, null);
  }

  static WriteGate closed(ErrorCode code, String why) {
    return new WriteGate(-1, code, why);
  }

  /** Closed because this node is not the primary. */
  static WriteGate notLeading() {
    return closed(ErrorCode.NOT_WRITABLE_PRIMARY, "not primary");
  }

  boolean isOpen() {
    return code == null;
  }

  /** The term of the entries written through this gate; -1 if it is closed. */
  long term() {
    return term;
  }

  /**
   * Admits a write.
   *
   * @throws TapdbException when the gate is closed
   */
  void check() {
    if (!isOpen()) {
      throw new TapdbException(code, why);
    }
  }

  /** The error for a write whose gate has been replaced. */
  static TapdbException replacedError() {
    return new TapdbException(
        ErrorCode.INTERRUPTED_DUE_TO_REPL_STATE_CHANGE,
        "the write was not made: this node is no longer the primary of the term in which the write"
            + " began");
  }
}
