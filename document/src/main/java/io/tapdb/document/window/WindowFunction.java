// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.window;

import io.tapdb.document.expression.Dependencies;
import java.util.function.Consumer;
import java.util.function.Function;

/** A parsed window function. Immutable. */
public record WindowFunction(
    Function<Partition, Column> columns, Consumer<Dependencies> dependencies) {
  Column open(Partition partition) {
    return columns.apply(partition);
  }

  /** Adds the paths that it reads besides those of the sort. */
  public void addDependencies(Dependencies needed) {
    dependencies.accept(needed);
  }
}
