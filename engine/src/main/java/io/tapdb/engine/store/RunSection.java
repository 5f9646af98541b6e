// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.List;

/**
 * A section of an index after one write has changed very many of its keys. These lie as a sorted
 * run between what was written earlier and later, so the lane need not insert them one by one, and
 * the garbage collector has two arrays to trace instead of four objects for each key.
 */
final class RunSection extends Section {
  private final RangeSection later = new RangeSection();
  private final KeyRun run;
  private final long timestamp;
  private final Section earlier;

  RunSection(KeyRun run, long timestamp, Section earlier) {
    this.run = run;
    this.timestamp = timestamp;
    this.earlier = earlier;
  }

  Section earlier() {
    return earlier;
  }

  @Override
  Version newest(byte[] key) {
    return Version.over(
        later.newest(key), Version.over(run.versionOf(key, timestamp), earlier.newest(key)));
  }

  @Override
  Version put(byte[] key, long at, byte[] value) {
    return later.put(key, at, value);
  }

  @Override
  EntryCursor cursor(KeyRange range, boolean reverse, long readTimestamp) {
    EntryCursor below = earlier.cursor(range, reverse, readTimestamp);
    if (isAfter(readTimestamp)) {
      return below;
    }
    EntryCursor above = later.cursor(range, reverse, readTimestamp);
    return new MergedCursor(List.of(above, run.cursor(range, reverse), below), reverse, true);
  }

  @Override
  boolean hasNewer(byte[] prefix, long since) {
    return later.hasNewer(prefix, since)
        || (isAfter(since) && (run.hasPrefix(prefix) || earlier.hasNewer(prefix, since)));
  }

  private boolean isAfter(long other) {
    return Long.compareUnsigned(timestamp, other) > 0;
  }
}
