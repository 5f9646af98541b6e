// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.function.Supplier;

/**
 * {@code $$SEARCH_META}: the count and the facets of the {@code $search} that begins a pipeline.
 *
 * <p>Each such pipeline has its own. Its first stage sets the value whenever it begins to run, so
 * the value outlasts stages that make new rows, such as {@code $group}.
 */
public final class SearchMeta implements Expression {
  private boolean read;
  private Supplier<Doc> source;
  private Value value = Value.MISSING;

  /** The variable, for an expression that names it. */
  Expression reference() {
    read = true;
    return this;
  }

  /** Whether any stage names the variable; known once the whole pipeline is parsed. */
  public boolean isRead() {
    return read;
  }

  /**
   * Sets the value for one run of the pipeline.
   *
   * @param newSource asked at most once, and possibly after the rows of the search are closed
   */
  public void set(Supplier<Doc> newSource) {
    source = newSource;
  }

  @Override
  public Value evaluate(Doc root, Variables variables) {
    if (source != null) {
      value = Value.of(source.get());
      source = null;
    }
    return value;
  }

  @Override
  public void addDependencies(Dependencies needed) {
    // the value is not part of a row
  }
}
