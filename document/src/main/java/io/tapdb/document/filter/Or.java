// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import java.util.List;

/** {@code $or}: matches if at least one of its filters does. */
public final class Or extends LogicalFilter {
  Or(List<Filter> children, WorkMeter meter) {
    super("or", children, meter);
  }

  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    if (position != null && listedPath() != null) {
      return locateFirst(document, position);
    }
    for (Filter child : position == null ? tests() : children()) {
      meter.pass(0);
      if (child.matches(document, position)) {
        return true;
      }
    }
    return false;
  }

  /** The path of the {@code $in} that means the same, or null if there is none. */
  String listedPath() {
    String path = null;
    for (Filter child : children()) {
      meter.pass(0);
      if (!(child instanceof PathFilter leaf)
          || leaf.isNegated()
          || !(leaf.test() instanceof Equality || leaf.test() instanceof RegexMatcher)
          || (path != null && !path.equals(leaf.path().text()))) {
        return null;
      }
      path = leaf.path().text();
    }
    return path;
  }

  /** Finds the first element that any of the filters matches, as {@code $in} does. */
  private boolean locateFirst(Doc document, ArrayPosition position) {
    boolean matches = false;
    for (Filter child : children()) {
      ArrayPosition own = new ArrayPosition();
      matches |= child.matches(document, own);
      if (own.index() >= 0 && (position.index() < 0 || own.index() < position.index())) {
        position.set(own.index());
      }
    }
    return matches;
  }
}
