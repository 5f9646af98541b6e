// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.bson.Doc;
import java.util.List;

/** Computes the keys of documents in one index. Immutable and thread-safe. */
public interface KeySource {
  /** The values of a key, in order. */
  List<IndexField> fields();

  /**
   * The keys of a document.
   *
   * @throws TapdbException when the document cannot be in this index
   */
  IndexKeys of(Doc document, KeyMeter meter);

  /** Whether both versions certainly have the same keys, decided without computing them. */
  default boolean sameKeys(Doc before, Doc after) {
    for (IndexField field : fields()) {
      String name = field.path().first();
      if (!before.get(name).sameBytes(after.get(name))) {
        return false;
      }
    }
    return true;
  }
}
