// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.batch.Batch;
import io.tapdb.document.bson.Doc;
import java.util.List;

/** {@code $nor}: matches if none of its filters does. */
public final class Nor extends LogicalFilter {
  Nor(List<Filter> children, WorkMeter meter) {
    super("nor", children, meter);
  }

  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    for (Filter child : tests()) {
      meter.pass(0);
      if (child.matches(document, null)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public int[] matching(Batch batch) {
    return rowsWhereAll(false, batch);
  }
}
