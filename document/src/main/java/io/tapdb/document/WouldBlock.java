// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

/**
 * Control flow, not an error: thrown by work that must finish at once and from memory, when it
 * would have to read from the stable store or would take long. The caller repeats the work on a
 * thread that may block.
 */
public final class WouldBlock extends RuntimeException {
  /** Requests and records of up to this many bytes count as short work. */
  public static final int SHORT_BYTES = 16 * 1024;

  private static final long serialVersionUID = 1L;

  @SuppressWarnings("StaticAssignmentOfThrowable") // it has no stack trace to fill in
  public static final WouldBlock INSTANCE = new WouldBlock();

  /** For a callback that is to end the work. */
  public static final Runnable RAISE =
      () -> {
        throw INSTANCE;
      };

  private WouldBlock() {
    super("the data is not in memory, or the work would take long", null, false, false);
  }
}
