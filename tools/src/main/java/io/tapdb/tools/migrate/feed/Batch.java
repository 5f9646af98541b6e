// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.feed;

import static io.tapdb.document.TimestampOrder.isAfter;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Changes that are committed together.
 *
 * @param end no change up to this timestamp comes in a later batch
 */
public record Batch(List<Change> changes, long end) {
  /** Charged even for an empty batch, so that the read-ahead limit bounds their number too. */
  private static final int HEAP_OVERHEAD_BYTES = 512;

  /** Whether it ends within a transaction of the origin. */
  public boolean splitsTransaction() {
    return !changes.isEmpty() && isAfter(changes.getLast().time(), end);
  }

  /** Two smaller ones, cut between transactions if it has several. */
  public List<Batch> halves() {
    int size = changes.size();
    int cut =
        IntStream.range(1, size)
            .filter(i -> changes.get(i - 1).time() != changes.get(i).time())
            .boxed()
            .min(Comparator.comparingInt(i -> Math.abs(i - size / 2)))
            .orElse(size / 2);
    return List.of(
        new Batch(changes.subList(0, cut), changes.get(cut).time() - 1),
        new Batch(changes.subList(cut, size), end));
  }

  /** The estimated heap size. */
  int bytes() {
    return HEAP_OVERHEAD_BYTES + changes.stream().mapToInt(Change::bytes).sum();
  }
}
