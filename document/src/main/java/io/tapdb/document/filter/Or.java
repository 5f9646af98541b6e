// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.bson.Doc;
import java.util.List;

/** {@code $or}: matches if at least one of its filters does. */
public final class Or extends LogicalFilter {
  Or(List<Filter> children, WorkMeter meter) {
    super("or", children, meter);
  }

  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    for (Filter child : position == null ? tests() : children()) {
      meter.pass(0);
      if (child.matches(document, position)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public int[] matching(Batch batch) {
    return Selections.without(rowsWhereAll(false, batch), batch.size());
  }
}
