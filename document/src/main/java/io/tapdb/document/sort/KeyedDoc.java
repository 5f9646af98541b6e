// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.sort;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Metadata;
import java.util.Arrays;
import java.util.Comparator;

/** A document with its sort key. */
@SuppressWarnings("ArrayRecordComponent") // compared by KEY_ORDER only
public record KeyedDoc(byte[] key, Doc document) {
  static final Comparator<KeyedDoc> KEY_ORDER = (a, b) -> Arrays.compareUnsigned(a.key, b.key);

  private static final int OVERHEAD = 96;

  /** Approximate memory in bytes. */
  long bytes() {
    return (long) OVERHEAD + key.length + document.length() + Metadata.bytesOn(document);
  }
}
