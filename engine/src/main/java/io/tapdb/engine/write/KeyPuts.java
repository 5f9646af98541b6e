// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.engine.store.KeyRun;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.OpTime;
import java.util.List;

/**
 * Puts the index keys of one document into the store. A document cannot be committed in parts, so
 * if it has very many keys, each index takes them as one run: that costs the lane a copy of the
 * bytes instead of a search for each key.
 */
final class KeyPuts {
  /** The lane puts fewer keys one by one in some tens of milliseconds. */
  static final int MANY = 16_384;

  /** An index with fewer keys, such as that on {@code _id}, is not worth a run. */
  private static final int MIN_RUN = 128;

  private KeyPuts() {}

  /**
   * Puts the keys.
   *
   * @param keys index by index, and in order within each
   */
  static void put(List<KeyChange> keys, VersionStore store, OpTime opTime) {
    if (keys.size() < MANY) {
      putSingly(keys, store, opTime);
      return;
    }
    int first = 0;
    for (int end = 1; end <= keys.size(); end++) {
      if (end == keys.size() || keys.get(end).table() != keys.get(first).table()) {
        putOfIndex(keys.subList(first, end), store, opTime);
        first = end;
      }
    }
  }

  private static void putOfIndex(List<KeyChange> keys, VersionStore store, OpTime opTime) {
    if (keys.size() < MIN_RUN) {
      putSingly(keys, store, opTime);
      return;
    }
    KeyRun.Builder run = new KeyRun.Builder();
    keys.forEach(key -> run.add(key.key(), key.value()));
    store.put(keys.getFirst().table(), run.build(), opTime);
  }

  private static void putSingly(List<KeyChange> keys, VersionStore store, OpTime opTime) {
    for (KeyChange key : keys) {
      store.put(key.table(), key.key(), opTime, key.value());
    }
  }
}
