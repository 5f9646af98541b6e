// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.expression.Dependencies;
import java.util.List;

/**
 * Negates a filter, such as the conjunction of several operators under {@code $not}. A single
 * operator is negated by {@link PathFilter}.
 */
public final class Not implements Filter {
  private final Filter child;

  Not(Filter child) {
    this.child = child;
  }

  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    return !child.matches(document, null);
  }

  @Override
  public int[] matching(Batch batch) {
    return Selections.without(child.matching(batch), batch.size());
  }

  @Override
  public List<Filter> children() {
    return List.of(child);
  }

  @Override
  public void addDependencies(Dependencies needed) {
    child.addDependencies(needed);
  }

  @Override
  public void describe(DocWriter into) {
    LogicalFilter.describe("$nor", List.of(child), into);
  }

  @Override
  public void shape(StringBuilder into) {
    LogicalFilter.shape("not", List.of(child), into);
  }
}
