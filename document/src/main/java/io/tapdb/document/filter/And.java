// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import java.util.List;

/** {@code $and}: matches if all of its filters do; an empty one matches everything. */
public final class And extends LogicalFilter {
  And(List<Filter> children, WorkMeter meter) {
    super("and", children, meter);
  }

  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    if (position != null) {
      return locate(document, position);
    }
    for (Filter child : children()) {
      meter.pass(0);
      if (!child.matches(document, null)) {
        return false;
      }
    }
    return true;
  }

  private boolean locate(Doc document, ArrayPosition position) {
    Precedence highest = null;
    int index = position.index();
    for (Filter child : children()) {
      meter.pass(0);
      ArrayPosition own = new ArrayPosition();
      if (!child.matches(document, own)) {
        return false;
      }
      Precedence precedence = own.index() < 0 ? null : Precedence.of(child, meter);
      if (precedence != null && (highest == null || precedence.compareTo(highest) >= 0)) {
        highest = precedence;
        index = own.index();
      }
    }
    position.set(index);
    return true;
  }
}
