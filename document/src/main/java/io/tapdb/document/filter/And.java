// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.batch.Batch;
import io.tapdb.document.bson.Doc;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** {@code $and}: matches if all of its filters do; an empty one matches everything. */
public final class And extends LogicalFilter {
  And(List<Filter> children, WorkMeter meter) {
    super("and", children, meter);
  }

  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    if (position != null) {
      return children().size() > ManyEqualities.FEW
          ? locateAmongMany(document, position)
          : locate(document, position);
    }
    for (Filter child : tests()) {
      meter.pass(0);
      if (!child.matches(document, null)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public int[] matching(Batch batch) {
    return rowsWhereAll(true, batch);
  }

  /** Asks only as many children for a position as it takes, in the order of their precedence. */
  private boolean locateAmongMany(Doc document, ArrayPosition position) {
    if (!matches(document, null)) {
      return false;
    }
    record Ranked(Precedence precedence, Filter filter) {}
    List<Ranked> ranked = new ArrayList<>();
    children().forEach(child -> ranked.add(new Ranked(Precedence.of(child, meter), child)));
    ranked.sort(Comparator.comparing(Ranked::precedence));
    for (Ranked child : ranked.reversed()) {
      ArrayPosition own = new ArrayPosition();
      if (child.filter().matches(document, own) && own.index() >= 0) {
        position.set(own.index());
        break;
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
