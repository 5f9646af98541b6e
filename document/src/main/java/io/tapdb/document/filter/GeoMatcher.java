// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.Value;
import io.tapdb.document.geo.GeoRegion;

/** {@code $geoWithin} and {@code $geoIntersects}: matches shapes by their place. */
record GeoMatcher(String operator, Value argument, GeoRegion region) implements ValueMatcher {
  static ValueMatcher within(Value argument) {
    return new GeoMatcher("$geoWithin", argument, GeoRegion.parse(argument, true));
  }

  static ValueMatcher intersects(Value argument) {
    return new GeoMatcher("$geoIntersects", argument, GeoRegion.parse(argument, false));
  }

  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    return region.matches(value);
  }
}
