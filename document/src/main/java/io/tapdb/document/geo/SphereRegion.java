// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import java.util.List;

/** {@code $geometry}: the shapes that lie inside a GeoJSON geometry, or that touch it. */
final class SphereRegion extends GeoRegion {
  private final Geometry geometry;
  private final boolean within;
  private final WorkMeter meter;

  SphereRegion(Value shape, boolean within, WorkMeter meter) {
    this.meter = meter;
    this.geometry =
        Position.isPair(shape)
            ? Geometry.of(Position.parse(shape, false).checkOnSphere())
            : GeoJson.parse(shape.doc(), true, meter);
    this.within = within;
    if (within && !geometry.hasArea()) {
      throw GeoJson.invalid("$geoWithin not supported with provided geometry: it has no polygon");
    }
  }

  @Override
  boolean matches(Geometry shape, WorkMeter meter) {
    return shape.isOnSphere()
        && (within ? geometry.contains(shape, meter) : geometry.intersects(shape, meter));
  }

  @Override
  public boolean needsNewFormat() {
    return geometry.needsNewFormat();
  }

  @Override
  public List<KeySpan> cover(Grid grid) {
    return grid instanceof SphereGrid ? SphereGrid.cover(geometry, meter) : null;
  }
}
