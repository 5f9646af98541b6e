// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import com.google.common.geometry.S1Angle;
import com.google.common.geometry.S2Cap;
import com.google.common.geometry.S2Point;
import io.tapdb.document.WorkMeter;
import java.util.List;

/** {@code $centerSphere}: the shapes that lie entirely within an angle of a point. */
final class SphereCircle extends GeoRegion {
  private final S2Point centre;
  private final double radius;

  SphereCircle(Position centre, double radius) {
    this.centre = centre.onSphere();
    this.radius = radius;
  }

  @Override
  boolean matches(Geometry shape, WorkMeter meter) {
    return shape.isOnSphere() && shape.isWithin(centre, radius, meter);
  }

  @Override
  public List<KeySpan> cover(Grid grid) {
    double reach = Math.min(Math.PI, Angles.atMost(radius));
    return grid instanceof PlaneGrid plane
        ? plane.cover(box -> box.angleTo(centre) <= reach)
        : SphereGrid.cover(S2Cap.fromAxisAngle(centre, S1Angle.radians(reach)));
  }
}
