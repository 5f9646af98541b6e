// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;

/** Negates a test of a single value. */
record NotMatcher(ValueMatcher test) implements ValueMatcher {
  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    return !test.accepts(value, null);
  }

  @Override
  public Intervals intervals() {
    return test.negatedIntervals();
  }

  @Override
  public Intervals negatedIntervals() {
    return test.intervals();
  }

  @Override
  public String operator() {
    return "$not";
  }

  @Override
  public Value argument() {
    return Value.of(new DocWriter().put(test.operator(), test.argument()).build());
  }
}
