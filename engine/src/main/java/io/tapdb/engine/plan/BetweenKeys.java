// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.ArrayPosition;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.sort.SortPattern;

/** The options {@code min} and {@code max} as a condition, for an index that stores no keys. */
public record BetweenKeys(SortPattern keys, IndexBounds bounds) implements Filter {
  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    return bounds.ranges().getFirst().contains(keys.keyOf(document));
  }

  @Override
  public void addDependencies(Dependencies needed) {
    keys.parts().forEach(part -> needed.add(part.path().text()));
  }

  @Override
  public void describe(DocWriter into) {
    into.put("$_internalIndexBounds", bounds.given());
  }

  @Override
  public void shape(StringBuilder into) {
    into.append("between");
  }
}
