// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.geo.GeoRegion;

/** {@code $geoWithin} and {@code $geoIntersects}: matches shapes by their place. */
record GeoMatcher(
    String operator, Value argument, GeoRegion region, boolean ofIndex, WorkMeter meter)
    implements ValueMatcher {
  static ValueMatcher within(Value argument, FilterParser parser) {
    return of("$geoWithin", argument, true, parser);
  }

  static ValueMatcher intersects(Value argument, FilterParser parser) {
    return of("$geoIntersects", argument, false, parser);
  }

  private static ValueMatcher of(
      String operator, Value argument, boolean within, FilterParser parser) {
    GeoRegion region = GeoRegion.parse(argument, within, parser.meter());
    return new GeoMatcher(operator, argument, region, parser.context().ofIndex(), parser.meter());
  }

  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    meter.pass(argument.length());
    return ofIndex ? region.matchesInAllReleases(value, meter) : region.matches(value, meter);
  }
}
