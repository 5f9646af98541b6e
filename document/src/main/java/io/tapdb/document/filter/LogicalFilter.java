// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.expression.Dependencies;
import java.util.ArrayList;
import java.util.List;

/** A filter that combines others: {@code $and}, {@code $or} or {@code $nor}. */
abstract sealed class LogicalFilter implements Filter permits And, Or, Nor {
  private final String name;
  private final List<Filter> children;

  /** Made at the first test, since planners combine filters that they never run. */
  private List<Filter> tests;

  /** Counts each child that is tested; the children count what they read. */
  final WorkMeter meter;

  /**
   * Combines filters.
   *
   * @param name of the operator, without the dollar sign
   */
  LogicalFilter(String name, List<Filter> children, WorkMeter meter) {
    this.meter = meter;
    this.name = name;
    this.children = List.copyOf(children);
  }

  /** What a test without a position runs: the children, or filters that mean the same. */
  final List<Filter> tests() {
    if (children.size() <= ManyEqualities.FEW) {
      return children;
    }
    List<Filter> made = tests;
    if (made == null) {
      made = ManyEqualities.grouped(children, name.equals("and"), meter);
      tests = made;
    }
    return made;
  }

  /** The rows that all its filters match, or those that none does. */
  final int[] rowsWhereAll(boolean match, Batch batch) {
    int[] open = Selections.all(batch.size());
    for (Filter child : tests()) {
      if (open.length > 0) {
        batch.work().meter().count(open.length);
        int[] matches = child.matching(batch.select(open));
        open = Selections.within(open, match ? matches : Selections.without(matches, open.length));
      }
    }
    return open;
  }

  final String operator() {
    return "$" + name;
  }

  @Override
  public final List<Filter> children() {
    return children;
  }

  @Override
  public final void addDependencies(Dependencies needed) {
    for (Filter child : children) {
      meter.pass(0);
      child.addDependencies(needed);
    }
  }

  @Override
  public final void describe(DocWriter into) {
    describe(operator(), children, into);
  }

  @Override
  public final void shape(StringBuilder into) {
    shape(name, children, into);
  }

  static void describe(String operator, List<Filter> children, DocWriter into) {
    if (operator.equals("$and") && children.isEmpty()) {
      return;
    }
    into.openArray(operator);
    for (Filter child : children) {
      into.addOpen();
      child.describe(into);
      into.close();
    }
    into.close();
  }

  /** The shapes of the children, sorted, since their order does not matter. */
  static void shape(String name, List<Filter> children, StringBuilder into) {
    List<String> shapes = new ArrayList<>();
    for (Filter child : children) {
      StringBuilder shape = new StringBuilder();
      child.shape(shape);
      shapes.add(shape.toString());
    }
    shapes.sort(null);
    into.append(name).append('(').append(String.join(",", shapes)).append(')');
  }

  /** The conjunction of the filters, with nested ones flattened. */
  static Filter and(List<Filter> filters, WorkMeter meter) {
    List<Filter> flat = new ArrayList<>();
    for (Filter filter : filters) {
      if (filter instanceof And and) {
        flat.addAll(and.children());
      } else {
        flat.add(filter);
      }
    }
    return flat.size() == 1 ? flat.getFirst() : new And(flat, meter);
  }

  /** The disjunction of the filters, with nested ones flattened. */
  static Filter or(List<Filter> filters, WorkMeter meter) {
    List<Filter> flat = new ArrayList<>();
    for (Filter filter : filters) {
      if (filter instanceof Or or) {
        flat.addAll(or.children());
      } else {
        flat.add(filter);
      }
    }
    return flat.size() == 1 ? flat.getFirst() : new Or(flat, meter);
  }
}
