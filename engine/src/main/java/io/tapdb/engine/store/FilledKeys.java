// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The keys that an index build has put into one memtable: a sorted run for each chunk of records,
 * merged when they are first read.
 *
 * <p>They lie below the versions that writes give the same keys, whichever came first. That is
 * sound because writes maintain an index from the start of its build: if a write has touched a key
 * that is filled later, the last such write has put it.
 *
 * <p>One writer, many readers. Readers merge under this object's lock, which the writer never
 * takes.
 */
final class FilledKeys {
  /** That of the first run. No query uses the index before the last one is there. */
  private final long timestamp;

  private final Queue<KeyRun> added = new ConcurrentLinkedQueue<>();
  private KeyRun merged = KeyRun.merge(List.of());

  FilledKeys(long timestamp) {
    this.timestamp = timestamp;
  }

  void add(KeyRun run) {
    added.add(run);
  }

  synchronized KeyRun all() {
    if (!added.isEmpty()) {
      List<KeyRun> runs = new ArrayList<>(List.of(merged));
      for (KeyRun run = added.poll(); run != null; run = added.poll()) {
        runs.add(run);
      }
      merged = KeyRun.merge(runs);
    }
    return merged;
  }

  boolean isVisibleAt(long readTimestamp) {
    return Long.compareUnsigned(timestamp, readTimestamp) <= 0;
  }

  /**
   * The versions of a key, with the filled one as the oldest.
   *
   * @param written its newest version from a write, or null
   */
  Version below(Version written, byte[] key) {
    boolean hidden = written != null && written.at(timestamp) != null;
    return hidden ? written : Version.over(written, all().versionOf(key, timestamp));
  }
}
