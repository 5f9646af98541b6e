// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The flushed layers that live on only because open snapshots have them. Guarded by the store's
 * lock, except for {@link #hasExpired}.
 *
 * <p>Beyond a budget the oldest memtables are spilled, which their readers do not notice. The rest
 * is for a disk that is nearly full. Spilled layers may take as much of it as stays free, and
 * memtables that find no room there as much memory as unflushed ones. Beyond that the oldest layers
 * <em>expire</em>: the queries that have them end. Should memtables pile up all the same, nothing
 * more is flushed.
 */
final class PinnedLayers {
  /** The filters of spilled layers may take this fraction of a memtable. */
  private static final int FILTER_SHARE = 4;

  private final StoreSettings settings;
  private final History history;

  /** With those that the history has too, and some that have been released. */
  private final List<Layer> oldestFirst = new ArrayList<>();

  private volatile Set<Layer> expired = Set.of();

  PinnedLayers(StoreSettings settings, History history) {
    this.settings = settings;
    this.history = history;
  }

  /** Adds a layer that has been flushed. */
  void add(Layer flushed) {
    oldestFirst.add(flushed);
  }

  /** Notes that a memtable has been spilled; one that has not been flushed is ignored. */
  void spilled(Memtable memtable) {
    Collections.replaceAll(oldestFirst, memtable, memtable.onDisk());
  }

  private List<Layer> pinned() {
    oldestFirst.removeIf(Layer::isReleased);
    List<Layer> pinned = new ArrayList<>(oldestFirst);
    pinned.removeAll(history.layers());
    return pinned;
  }

  private static long memtableBytes(List<Layer> layers) {
    return layers.stream().filter(Layer::isInMemory).mapToLong(Layer::heapBytes).sum();
  }

  /** What the memtables take. */
  long memtableBytes() {
    return memtableBytes(pinned());
  }

  /** What the memtables and the filters of spilled layers take. */
  Footprint footprint() {
    return new Footprint(
        pinned().stream().mapToLong(Layer::heapBytes).sum(),
        settings.spillBytes() + settings.memtableBytes() / FILTER_SHARE);
  }

  /** Whether {@link #review} has nothing to do, however full the disk is. */
  boolean isSettled() {
    List<Layer> pinned = pinned();
    return expired.isEmpty()
        && pinned.stream().allMatch(Layer::isInMemory)
        && memtableBytes(pinned) <= settings.spillBytes();
  }

  /**
   * Enforces the limits.
   *
   * @param freeBytes what the spill store could still take
   * @return the memtable to spill, or null
   */
  Memtable review(long freeBytes) {
    List<Layer> pinned = pinned();
    limitFilters(pinned);
    long inMemory = memtableBytes(pinned);
    Layer oldest = pinned.stream().filter(Layer::isInMemory).findFirst().orElse(null);
    boolean spills =
        oldest != null && inMemory > settings.spillBytes() && oldest.heapBytes() <= freeBytes;
    long onDisk = pinned.stream().mapToLong(Layer::diskBytes).sum();
    Set<Layer> excess = new HashSet<>();
    for (Layer layer : pinned) {
      if (!layer.isInMemory() && onDisk > freeBytes) {
        excess.add(layer);
        onDisk -= layer.diskBytes();
      } else if (layer.isInMemory() && !spills && inMemory > settings.maxUnflushedBytes()) {
        excess.add(layer);
        inMemory -= layer.heapBytes();
      }
    }
    expired = Set.copyOf(excess);
    return spills ? (Memtable) oldest : null;
  }

  private void limitFilters(List<Layer> pinned) {
    long bytes = 0;
    for (Layer layer : pinned.reversed()) {
      if (layer instanceof SpilledLayer spilled) {
        bytes += spilled.heapBytes();
        if (bytes > settings.memtableBytes() / FILTER_SHARE) {
          spilled.dropFilter();
        }
      }
    }
  }

  /** Whether there are so many memtables that no flush may add one; never for a single snapshot. */
  boolean isOverfull() {
    return !expired.isEmpty()
        && memtableBytes() - settings.spillBytes() > settings.maxUnflushedBytes();
  }

  /** Whether a view has a layer that has expired; any thread may ask. */
  boolean hasExpired(View view) {
    Set<Layer> now = expired;
    if (now.isEmpty()) {
      return false;
    }
    for (Layer layer : view.layers()) {
      if (now.contains(layer instanceof Memtable had && !had.isInMemory() ? had.onDisk() : layer)) {
        return true;
      }
    }
    return false;
  }
}
