// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;

/**
 * The error of a request that has waited in vain for a large buffer. Unlike the limits with the
 * same code, it depends on what others hold, so the same request may succeed later.
 */
public final class HeapShortage {
  private static final String CAUSE = "the heap of the node has no room for a buffer of ";

  private HeapShortage() {}

  public static TapdbException refusal(long bytes) {
    return new TapdbException(
        ErrorCode.EXCEEDED_MEMORY_LIMIT,
        CAUSE + bytes + " bytes; try again later, or start the node with a larger --memoryMB");
  }

  /** Whether a failure of this node is such an error. */
  public static boolean is(TapdbException failure) {
    return failure.code() == ErrorCode.EXCEEDED_MEMORY_LIMIT
        && String.valueOf(failure.getMessage()).startsWith(CAUSE);
  }
}
