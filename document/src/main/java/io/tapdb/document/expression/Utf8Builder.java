// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Value;
import io.tapdb.invariant.io.LargeBuffers;

/** Concatenates parts of texts into a string value within the limits of {@link ValueLimits}. */
final class Utf8Builder {
  private byte[] bytes = new byte[64];
  private int size;
  private final Variables variables;

  Utf8Builder(Variables variables) {
    this.variables = variables;
  }

  Utf8Builder add(Value text) {
    return add(text, 0, Utf8.length(text));
  }

  /** Appends the substring between two byte positions. */
  Utf8Builder add(Value text, int from, int to) {
    int length = to - from;
    ValueLimits.checkBytes((long) size + length);
    variables.holdInBuffer(length);
    if (bytes.length - size < length) {
      bytes = LargeBuffers.copyOf(bytes, Math.max(size + length, size + (size >> 1)));
    }
    System.arraycopy(text.bytes(), Utf8.start(text) + from, bytes, size, length);
    size += length;
    return this;
  }

  Value build() {
    return Utf8.of(bytes, 0, size);
  }
}
