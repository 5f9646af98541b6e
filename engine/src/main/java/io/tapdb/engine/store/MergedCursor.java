// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.bson.ByteRanges;
import java.util.Arrays;
import java.util.List;

/**
 * Iterates over several layers of one table as if they were one: for entries with the same key only
 * that of the newest layer counts.
 */
final class MergedCursor implements EntryCursor {
  /** So many removed entries in a row are a long run. */
  static final int LONG_RUN = 1024;

  private final EntryCursor[] layers;
  private final byte[][] keys;
  private final boolean[] unread;
  private final boolean reverse;
  private final boolean keepRemoved;
  private Runnable onLongRun = () -> {};
  private Runnable whileSkipping = () -> {};
  private int current = -1;
  private byte[] value;
  private boolean defers;
  private ByteRanges deferred;

  /**
   * Merges the layers.
   *
   * @param newestFirst the layers; closed with this cursor
   * @param keepRemoved whether entries that mark a key as removed are returned too, for another
   *     merge on top of this one
   */
  MergedCursor(List<EntryCursor> newestFirst, boolean reverse, boolean keepRemoved) {
    this.layers = newestFirst.toArray(new EntryCursor[0]);
    this.keys = new byte[layers.length][];
    this.unread = new boolean[layers.length];
    this.reverse = reverse;
    this.keepRemoved = keepRemoved;
    Arrays.fill(unread, true);
  }

  /** Has each {@link #LONG_RUN} that this merge itself leaves out reported. */
  MergedCursor onLongRun(Runnable report) {
    onLongRun = report;
    return this;
  }

  @Override
  public void whileSkipping(Runnable check) {
    whileSkipping = check;
    for (EntryCursor layer : layers) {
      layer.whileSkipping(check);
    }
  }

  @Override
  public boolean next() {
    for (int skipped = 1; ; skipped++) {
      advance();
      deferred = defers && current == layers.length - 1 ? layers[current].deferred() : null;
      value = current < 0 || deferred != null ? null : layers[current].value();
      if (current < 0 || keepRemoved || value != null || deferred != null) {
        return current >= 0;
      }
      if (skipped % LONG_RUN == 0) {
        onLongRun.run();
        whileSkipping.run();
      }
    }
  }

  private void advance() {
    int first = -1;
    for (int i = 0; i < layers.length; i++) {
      if (unread[i]) {
        keys[i] = layers[i].next() ? layers[i].key() : null;
        unread[i] = false;
      }
      if (keys[i] == null) {
        continue;
      }
      int order = first < 0 ? -1 : Arrays.compareUnsigned(keys[i], keys[first]);
      if (order == 0) {
        // hidden by the entry of a newer layer, and passed together with it
        unread[i] = true;
      } else if (first < 0 || (reverse ? order > 0 : order < 0)) {
        Arrays.fill(unread, 0, i, false);
        unread[i] = true;
        first = i;
      }
    }
    current = first;
  }

  @Override
  public byte[] key() {
    return keys[current];
  }

  @Override
  public byte[] value() {
    return deferred == null ? value : layers[current].value();
  }

  @Override
  public void deferValues() {
    defers = true;
    layers[layers.length - 1].deferValues();
  }

  @Override
  public ByteRanges deferred() {
    return deferred;
  }

  @Override
  public void seek(byte[] bound) {
    for (int i = 0; i < layers.length; i++) {
      layers[i].seek(bound);
      unread[i] = true;
    }
    current = -1;
  }

  @Override
  public void close() {
    for (EntryCursor layer : layers) {
      layer.close();
    }
  }
}
