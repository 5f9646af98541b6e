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
    for (Filter child : children()) {
      meter.pass(0);
      if (!child.matches(document, position)) {
        return false;
      }
    }
    return true;
  }
}
