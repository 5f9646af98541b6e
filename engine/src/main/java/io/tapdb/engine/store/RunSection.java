// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.List;

/**
 * A section of an index after one write has changed very many of its keys. These lie as a sorted
 * run between what was written earlier and later, so the lane need not insert them one by one.
 */
final class RunSection implements Section {
  private final Section later;
  private final SortedRun run;
  private final long timestamp;
  private final Section earlier;

  RunSection(Section later, SortedRun run, long timestamp, Section earlier) {
    this.later = later;
    this.run = run;
    this.timestamp = timestamp;
    this.earlier = earlier;
  }

  @Override
  public void fill(SortedRun keys, long at) {
    earlier.fill(keys, at);
  }

  @Override
  public Version find(byte[] key, long readTimestamp) {
    Version found = later.find(key, readTimestamp);
    if (found == null && !isAfter(readTimestamp)) {
      found = run.versionOf(key, timestamp);
    }
    return found == null ? earlier.find(key, readTimestamp) : found;
  }

  @Override
  public VersionChain versions(byte[] key) {
    return VersionChain.over(
        later.versions(key),
        VersionChain.over(VersionChain.of(run.versionOf(key, timestamp)), earlier.versions(key)));
  }

  @Override
  public void put(byte[] key, long at, int value) {
    later.put(key, at, value);
  }

  @Override
  public EntryCursor cursor(KeyRange range, boolean reverse, long readTimestamp) {
    EntryCursor below = earlier.cursor(range, reverse, readTimestamp);
    if (isAfter(readTimestamp)) {
      return below;
    }
    EntryCursor above = later.cursor(range, reverse, readTimestamp);
    return new MergedCursor(List.of(above, run.cursor(range, reverse), below), reverse, true);
  }

  @Override
  public boolean hasNewer(byte[] prefix, long since) {
    return later.hasNewer(prefix, since)
        || (isAfter(since) && (run.hasPrefix(prefix) || earlier.hasNewer(prefix, since)));
  }

  private boolean isAfter(long other) {
    return Long.compareUnsigned(timestamp, other) > 0;
  }
}
