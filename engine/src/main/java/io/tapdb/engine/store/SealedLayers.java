// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The sealed layers that have not been flushed. Guarded by the store's lock. */
final class SealedLayers {
  private final Deque<SealedLayer> oldestFirst = new ArrayDeque<>();

  void add(SealedLayer newest) {
    oldestFirst.addLast(newest);
  }

  /** The one to be flushed next, or null. */
  SealedLayer oldest() {
    return oldestFirst.peekFirst();
  }

  void removeOldest() {
    oldestFirst.removeFirst();
  }

  /** Their total size in memory, without spilled layers, whose number is unlimited. */
  long heapBytes() {
    long bytes = 0;
    for (SealedLayer each : oldestFirst) {
      bytes += each.layer().isInMemory() ? each.layer().heapBytes() : 0;
    }
    return bytes;
  }

  /** The oldest one in memory, or null. */
  SealedLayer oldestInMemory() {
    for (SealedLayer each : oldestFirst) {
      if (each.layer().isInMemory()) {
        return each;
      }
    }
    return null;
  }

  void replace(SealedLayer old, SealedLayer by) {
    List<SealedLayer> all = new ArrayList<>(oldestFirst);
    all.set(all.indexOf(old), by);
    oldestFirst.clear();
    oldestFirst.addAll(all);
  }

  /** The layers after that one, newest first. */
  List<Layer> withActive(Layer active) {
    List<Layer> newestFirst = new ArrayList<>();
    newestFirst.add(active);
    oldestFirst.descendingIterator().forEachRemaining(each -> newestFirst.add(each.layer()));
    return newestFirst;
  }

  long size() {
    return oldestFirst.size();
  }

  /** How many of them have been spilled. */
  long spilled() {
    return oldestFirst.stream().filter(each -> !each.layer().isInMemory()).count();
  }
}
