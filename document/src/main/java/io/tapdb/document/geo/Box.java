// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import com.google.common.geometry.R1Interval;
import com.google.common.geometry.S1Interval;
import com.google.common.geometry.S2LatLng;
import com.google.common.geometry.S2LatLngRect;
import com.google.common.geometry.S2Point;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/** A rectangle in the plane with its edges. */
record Box(double left, double bottom, double right, double top) {
  /** The smallest box around the positions. */
  static Box around(List<Position> positions) {
    DoubleSummaryStatistics x = positions.stream().mapToDouble(Position::x).summaryStatistics();
    DoubleSummaryStatistics y = positions.stream().mapToDouble(Position::y).summaryStatistics();
    return new Box(x.getMin(), y.getMin(), x.getMax(), y.getMax());
  }

  boolean contains(Position point) {
    return point.x() >= left && point.x() <= right && point.y() >= bottom && point.y() <= top;
  }

  boolean intersects(Box other) {
    return left <= other.right && other.left <= right && bottom <= other.top && other.bottom <= top;
  }

  double nearest(Position point) {
    return point.distanceInPlane(
        new Position(Math.clamp(point.x(), left, right), Math.clamp(point.y(), bottom, top)));
  }

  double farthest(Position point) {
    return Math.hypot(
        Math.max(point.x() - left, right - point.x()),
        Math.max(point.y() - bottom, top - point.y()));
  }

  /**
   * The angle in radians to the nearest point of the box, read as longitudes and latitudes;
   * infinite if it has no such point.
   */
  double angleTo(S2Point point) {
    if (!intersects(new Box(-180, -90, 180, 90))) {
      return Double.POSITIVE_INFINITY;
    }
    S2LatLngRect rectangle =
        new S2LatLngRect(
            new R1Interval(radians(bottom, 90), radians(top, 90)),
            new S1Interval(radians(left, 180), radians(right, 180)));
    return rectangle.getDistance(new S2LatLng(point)).radians();
  }

  private static double radians(double degrees, double limit) {
    return Math.toRadians(Math.clamp(degrees, -limit, limit));
  }
}
