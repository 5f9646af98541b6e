// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Doc;
import java.util.List;

/**
 * Bounds the constants that the parser computes for one query. They stay in memory as long as the
 * query, and a short text can ask for any number of large ones. What does not fit is computed for
 * each document instead, where its memory is counted.
 */
public final class Folding {
  private static final int MAX_BYTES = 8 << 20;

  /** The parsed operator that such a constant replaces is about as large. */
  private static final int FREE_BYTES = 256;

  private long left = MAX_BYTES;

  Folding() {}

  /** Takes room for a constant with this many bytes of its own, if there is room. */
  boolean admits(long bytes) {
    if (bytes <= FREE_BYTES) {
      return true;
    }
    if (bytes > left) {
      return false;
    }
    left -= bytes;
    return true;
  }

  /** Whether all parts of an array or object are constant, and there is room for it. */
  boolean admits(List<Expression> parts, Doc text) {
    long bytes = 0;
    for (Expression part : parts) {
      if (part.constant() == null) {
        return false;
      }
      bytes += part.constant().length();
    }
    return admits(bytes - text.length());
  }
}
