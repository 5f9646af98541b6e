// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;

/** The values that equal null in a filter. */
enum Nulls {
  /** Null and a missing field. */
  PLAIN(Intervals.exactly(Interval.point(Value.NULL))),

  /** Undefined too: a partial index holds the same documents in every release. */
  WITH_UNDEFINED(Intervals.exactly(Interval.point(Value.UNDEFINED), Interval.point(Value.NULL)));

  @SuppressWarnings("ImmutableEnumChecker") // intervals are immutable
  private final Intervals intervals;

  Nulls(Intervals intervals) {
    this.intervals = intervals;
  }

  static Nulls of(FilterParser parser) {
    return parser.context().ofIndex() ? WITH_UNDEFINED : PLAIN;
  }

  boolean contain(Value value) {
    return value.isNullish() && (this == WITH_UNDEFINED || value.type() != BsonTypes.UNDEFINED);
  }

  Intervals intervals() {
    return intervals;
  }
}
