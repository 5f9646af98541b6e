// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;

/**
 * {@code $elemMatch} with operators: matches arrays in which at least one element passes all of
 * them.
 */
record ElemMatchValue(Value argument, ValueMatcher test, WorkMeter meter) implements ValueMatcher {
  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    if (!value.isArray()) {
      return false;
    }
    FieldCursor element = value.doc().fields();
    for (int i = 0; element.next(); i++) {
      meter.pass(element.elementEnd() - element.elementStart());
      if (test.accepts(element.value(), null)) {
        if (position != null) {
          position.set(i);
        }
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean descendsIntoArrays() {
    return false;
  }

  @Override
  public Intervals intervals() {
    Intervals intervals = test.intervals();
    return intervals == null ? null : intervals.inexact();
  }

  @Override
  public Intervals patternIntervals() {
    Intervals intervals = test.patternIntervals();
    return intervals == null ? null : intervals.inexact();
  }

  @Override
  public String operator() {
    return "$elemMatch";
  }
}
