// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** {@code $in}: matches any of several values, or strings that match any of several patterns. */
final class InList implements ValueMatcher {
  private final Value argument;
  private final WorkMeter meter;
  private final Collation collation;

  /** The comparable forms of the values. */
  private final List<Value> sorted;

  private final RegexMatcher[] patterns;
  private final boolean nullish;

  InList(Value argument, List<Value> values, List<RegexMatcher> patterns, FilterParser parser) {
    Collation collation = parser.collation();
    this.meter = parser.meter();
    this.collation = collation.forOperand(argument);
    this.argument = argument;
    List<Value> comparable = new ArrayList<>(values.size());
    for (Value value : values) {
      meter.pass(value.length());
      if (!value.isNullish()) {
        comparable.add(parser.comparable(value));
      }
    }
    this.sorted = ListedValues.of(comparable, meter.counting(BsonOrder.COMPARATOR));
    this.patterns = patterns.toArray(new RegexMatcher[0]);
    this.nullish = comparable.size() < values.size();
  }

  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    if (value.isNullish()) {
      return nullish;
    }
    if (Collections.binarySearch(sorted, collation.comparable(value), BsonOrder.COMPARATOR) >= 0) {
      return true;
    }
    for (RegexMatcher pattern : patterns) {
      meter.pass(value.length());
      if (pattern.accepts(value, position)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public Intervals intervals() {
    if (!nullish && patterns.length == 0 && sorted.stream().noneMatch(Value::isArray)) {
      return Intervals.points(sorted);
    }
    List<Intervals> each = new ArrayList<>(sorted.size() + patterns.length + 1);
    if (nullish) {
      each.add(Equality.intervals(Value.NULL));
    }
    for (Value value : sorted) {
      each.add(Equality.intervals(value));
    }
    for (RegexMatcher pattern : patterns) {
      each.add(pattern.intervals());
    }
    return together(each);
  }

  /** The union of many intervals, with a single sort. */
  private static Intervals together(List<Intervals> each) {
    List<Interval> list = each.stream().flatMap(one -> one.list().stream()).toList();
    return Intervals.of(list, each.stream().allMatch(Intervals::isExact));
  }

  @Override
  public String operator() {
    return "$in";
  }

  @Override
  public Value argument() {
    return argument;
  }
}
