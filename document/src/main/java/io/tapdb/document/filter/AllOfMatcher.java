// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;

/** Several tests, all of which the same value must pass. */
final class AllOfMatcher implements ValueMatcher {
  private final List<ValueMatcher> tests;
  private final WorkMeter meter;

  AllOfMatcher(List<ValueMatcher> tests, WorkMeter meter) {
    this.meter = meter;
    this.tests = List.copyOf(tests);
  }

  List<ValueMatcher> tests() {
    return tests;
  }

  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    for (ValueMatcher test : tests) {
      meter.pass(value.length());
      if (!test.accepts(value, position)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public Intervals intervals() {
    List<Intervals> each = new ArrayList<>();
    boolean exact = true;
    for (ValueMatcher test : tests) {
      Intervals intervals = test.intervals();
      exact &= intervals != null;
      if (intervals != null) {
        each.add(intervals);
      }
    }
    Intervals shared = Intervals.sharedBy(each);
    return shared == null || exact ? shared : shared.inexact();
  }

  @Override
  public String operator() {
    return "$and";
  }

  @Override
  public Value argument() {
    DocWriter writer = new DocWriter();
    tests.forEach(test -> writer.put(test.operator(), test.argument()));
    return Value.of(writer.build());
  }
}
