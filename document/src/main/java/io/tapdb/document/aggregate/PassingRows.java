// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.batch.BatchSource;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/** Rows of a stage that can also pass batches on, from its input to a later stage. */
abstract class PassingRows extends TransformedRows implements BatchSource {
  PassingRows(Rows input, Operation operation) {
    super(input, operation);
  }

  /** The sink that does the work of this stage before that of the next; null if there is none. */
  abstract BatchSink before(BatchSink next);

  @Override
  public final void feed(Supplier<BatchSink> later) {
    takeBatches(
        () -> {
          BatchSink next = later.get();
          return next == null ? null : before(next);
        });
  }

  static Set<String> union(Set<String> some, Set<String> others) {
    Set<String> all = new HashSet<>(some);
    all.addAll(others);
    return all;
  }
}
