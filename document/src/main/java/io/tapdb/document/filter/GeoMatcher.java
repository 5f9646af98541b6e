// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.geo.GeoRegion;

/** {@code $geoWithin} and {@code $geoIntersects}: matches shapes by their place. */
record GeoMatcher(String operator, Value argument, GeoRegion region, WorkMeter meter)
    implements ValueMatcher {
  static ValueMatcher within(Value argument, WorkMeter meter) {
    return new GeoMatcher("$geoWithin", argument, GeoRegion.parse(argument, true, meter), meter);
  }

  static ValueMatcher intersects(Value argument, WorkMeter meter) {
    return new GeoMatcher(
        "$geoIntersects", argument, GeoRegion.parse(argument, false, meter), meter);
  }

  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    meter.pass(argument.length());
    return region.matches(value, meter);
  }
}
