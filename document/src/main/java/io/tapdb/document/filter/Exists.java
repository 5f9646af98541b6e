// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.Value;

/** {@code $exists: true}: matches any value that is not missing. */
final class Exists implements ValueMatcher {
  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    return !value.isMissing();
  }

  @Override
  public Intervals negatedIntervals() {
    return Intervals.atMost(Interval.point(Value.NULL));
  }

  @Override
  public String operator() {
    return "$exists";
  }

  @Override
  public Value argument() {
    return Value.TRUE;
  }
}
