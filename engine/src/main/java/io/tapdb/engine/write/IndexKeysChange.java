// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexKeys;
import java.util.Arrays;
import java.util.List;

/** The difference between the keys of two versions of a document in one index. */
final class IndexKeysChange {
  private IndexKeysChange() {}

  /**
   * Appends the keys to remove and to add; common keys are skipped.
   *
   * @param before keys in order without duplicates, as returned by {@link IndexKeys#keys}
   * @param after the same
   */
  static void between(
      List<IndexKeys.Key> before,
      List<IndexKeys.Key> after,
      IndexEntry index,
      List<KeyChange> changes) {
    int old = 0;
    int now = 0;
    while (old < before.size() || now < after.size()) {
      int order = order(before, old, after, now);
      if (order < 0) {
        changes.add(KeyChange.remove(index.table(), before.get(old).bytes()));
      } else {
        IndexKeys.Key key = after.get(now);
        if (order > 0) {
          changes.add(
              KeyChange.add(
                  index.table(), key.bytes(), key.types(), index.definition().refusesDuplicates()));
        } else if (!Arrays.equals(before.get(old).types(), key.types())) {
          // the same value as another numeric type: no other document can have it
          changes.add(KeyChange.add(index.table(), key.bytes(), key.types(), false));
        }
      }
      old += order <= 0 ? 1 : 0;
      now += order >= 0 ? 1 : 0;
    }
  }

  /** Compares two keys; one past the end comes last. */
  private static int order(
      List<IndexKeys.Key> before, int old, List<IndexKeys.Key> after, int now) {
    if (old == before.size()) {
      return 1;
    }
    return now == after.size()
        ? -1
        : Arrays.compareUnsigned(before.get(old).bytes(), after.get(now).bytes());
  }
}
