// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.feed;

import static io.tapdb.document.TimestampOrder.isAfter;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Cuts changes into batches: between transactions, unless one does not fit into memory. */
final class Batcher {
  static final int USUAL_BYTES = 4 << 20;
  static final int MAX_BYTES = 56 << 20;

  private final Consumer<Batch> batches;
  private final List<Change> pending = new ArrayList<>();
  private int bytes;
  private long reached;

  Batcher(long after, Consumer<Batch> batches) {
    this.reached = after;
    this.batches = batches;
  }

  void add(Change change) {
    if (bytes >= USUAL_BYTES) {
      reach(change.time() - 1);
    }
    if (bytes >= MAX_BYTES) {
      emit(pending.size());
    }
    pending.add(change);
    bytes += change.bytes();
  }

  /** No more changes up to that timestamp will come. */
  void reach(long time) {
    if (isAfter(time, reached)) {
      reached = time;
      emit((int) pending.stream().takeWhile(change -> !isAfter(change.time(), time)).count());
    }
  }

  private void emit(int count) {
    Batch batch = new Batch(List.copyOf(pending.subList(0, count)), reached);
    pending.subList(0, count).clear();
    bytes = pending.stream().mapToInt(Change::bytes).sum();
    batches.accept(batch);
  }
}
