// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.feed;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Changes that are committed together.
 *
 * @param end no change up to this timestamp comes in a later batch
 */
public record Batch(List<Change> changes, long end) {
  /** Whether it ends within a transaction of the origin. */
  public boolean splitsTransaction() {
    return !changes.isEmpty() && changes.getLast().time() > end;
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

  int bytes() {
    return 512 + changes.stream().mapToInt(Change::bytes).sum();
  }
}
