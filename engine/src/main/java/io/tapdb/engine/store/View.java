// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.invariant.Invariant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An immutable list of layers over one state of the stable store.
 *
 * <p>Replaced as a whole at each seal and each flush. Reference counting keeps an old one alive for
 * its readers, so readers never delay a seal or a flush. When the last reference is released, so
 * are its layers and its state of the stable store.
 */
final class View {
  private static final Invariant LAYERS_CONTIGUOUS =
      new Invariant("the layers of a view are in order and leave no gap");

  private final List<Layer> newestFirst;
  private final SharedBase base;
  private final AtomicInteger living;
  private final ReferenceCount references = new ReferenceCount();

  /**
   * A state of the stable store that several views share: its number, and the timestamp of the
   * newest entry in it.
   */
  static final class SharedBase {
    private final StableSnapshot snapshot;
    private final long number;
    private final long timestamp;
    private final ReferenceCount references = new ReferenceCount();

    SharedBase(StableSnapshot snapshot, long number, long timestamp) {
      this.snapshot = snapshot;
      this.number = number;
      this.timestamp = timestamp;
    }

    private void release() {
      if (references.release()) {
        snapshot.close();
      }
    }
  }

  /**
   * A view with one reference.
   *
   * @param living counts the views that are referenced
   */
  View(List<Layer> newestFirst, SharedBase base, AtomicInteger living) {
    if (Invariant.THOROUGH) {
      checkContiguous(newestFirst, base.timestamp);
    }
    references.retain();
    this.living = living;
    living.incrementAndGet();
    this.newestFirst = List.copyOf(newestFirst);
    this.base = base;
    base.references.retain();
    this.newestFirst.forEach(Layer::retain);
  }

  private static void checkContiguous(List<Layer> newestFirst, long flushed) {
    // the stable store is ahead of the oldest layer's start after a flush that was empty or failed
    // late
    long end = newestFirst.getLast().startTimestamp();
    if (Long.compareUnsigned(end, flushed) > 0) {
      throw LAYERS_CONTIGUOUS.violated(
          "a layer from %d over a stable store up to %d", end, flushed);
    }
    for (Layer layer : newestFirst.reversed()) {
      if (layer.startTimestamp() != end) {
        throw LAYERS_CONTIGUOUS.violated(
            "a layer from %d over one up to %d", layer.startTimestamp(), end);
      }
      end = layer.lastTimestamp();
    }
  }

  /** A view of this state of the stable store with only that layer on top, with one reference. */
  View withOnly(Layer layer) {
    return new View(List.of(layer), base, living);
  }

  /** Adds a reference; false if the last one was already released. */
  boolean acquire() {
    return references.tryRetain();
  }

  void release() {
    if (references.release()) {
      newestFirst.forEach(Layer::release);
      base.release();
      living.decrementAndGet();
    }
  }

  /** Whether there is exactly one reference. */
  boolean isHeldOnce() {
    return references.get() == 1;
  }

  List<Layer> layers() {
    return newestFirst;
  }

  /** Whether it has a memtable in whose place newer views have a {@link SpilledLayer}. */
  boolean hasSpilledMemtable() {
    for (Layer layer : newestFirst) {
      if (layer instanceof Memtable && !layer.isInMemory()) {
        return true;
      }
    }
    return false;
  }

  boolean mayHavePatches() {
    return newestFirst.stream().anyMatch(Layer::mayHavePatches);
  }

  SharedBase sharedBase() {
    return base;
  }

  StableSnapshot base() {
    return base.snapshot;
  }

  long state() {
    return base.number;
  }

  /** The oldest timestamp that can be read. */
  long firstTimestamp() {
    return base.timestamp;
  }

  long lastTimestamp() {
    return newestFirst.isEmpty() ? base.timestamp : newestFirst.getFirst().lastTimestamp();
  }

  /**
   * Whether every write after that timestamp is still in a memtable, so that conflicts are
   * detected.
   */
  boolean hasAllWritesSince(long timestamp) {
    for (Layer layer : newestFirst) {
      if (Long.compareUnsigned(layer.lastTimestamp(), timestamp) <= 0) {
        return true;
      }
      if (!(layer instanceof Memtable)) {
        return false;
      }
    }
    return Long.compareUnsigned(base.timestamp, timestamp) <= 0;
  }

  /**
   * Whether a key with that prefix changed after that timestamp; true if that is no longer known.
   */
  boolean prefixChangedSince(int table, byte[] prefix, long timestamp) {
    if (!hasAllWritesSince(timestamp)) {
      return true;
    }
    for (Layer layer : newestFirst) {
      if (Long.compareUnsigned(layer.lastTimestamp(), timestamp) <= 0) {
        return false;
      }
      if (((Memtable) layer).mayHaveNewer(table, prefix, timestamp)) {
        return true;
      }
    }
    return false;
  }
}
