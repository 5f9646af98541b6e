// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import java.util.List;

/** A flat polygon, which may cross itself. */
record PlanePolygon(List<Position> ring) {
  /**
   * Whether a ray from the point to the right meets an odd number of edges. Corners and edges along
   * an axis are inside; as in MongoDB, a slanted edge belongs to the area on its left.
   */
  boolean contains(Position point) {
    boolean inside = false;
    Position from = ring.getLast();
    for (Position to : ring) {
      boolean straight = from.x() == to.x() || from.y() == to.y();
      if (isBetween(straight ? from : to, point, to)) {
        return true;
      }
      if ((from.y() < point.y()) != (to.y() < point.y())) {
        double run = (point.y() - from.y()) * (to.x() - from.x()) / (to.y() - from.y());
        inside ^= point.x() <= Math.min(from.x() + run, Math.max(from.x(), to.x()));
      }
      from = to;
    }
    return inside;
  }

  private static boolean isBetween(Position from, Position point, Position to) {
    return isBetween(from.x(), point.x(), to.x()) && isBetween(from.y(), point.y(), to.y());
  }

  private static boolean isBetween(double from, double value, double to) {
    return Math.min(from, to) <= value && value <= Math.max(from, to);
  }

  /** The same with all edges inside. Partial indexes depend on its exact arithmetic. */
  boolean containsOrTouches(Position point) {
    boolean inside = false;
    Position from = ring.getLast();
    for (Position to : ring) {
      double fromX = from.x() - point.x();
      double fromY = from.y() - point.y();
      double toX = to.x() - point.x();
      double toY = to.y() - point.y();
      double turn = fromX * toY - fromY * toX;
      if (turn == 0 && fromX * toX + fromY * toY <= 0) {
        return true;
      }
      if ((fromY > 0) != (toY > 0) && (turn > 0) == (toY > fromY)) {
        inside = !inside;
      }
      from = to;
    }
    return inside;
  }
}
