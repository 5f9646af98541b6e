// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector.graph;

import java.io.IOException;
import java.util.Arrays;

/**
 * Whether the view of a walk is filled by vectors that are much nearer to each other than to its
 * target: near copies, or a cluster to which the target does not belong. Their edges lead to each
 * other, so the walk ends there whether or not something else is nearer.
 */
enum Crowding {
  NONE,
  LOOSE,
  TIGHT;

  /** Scores are floats near 1, which cannot tell smaller distances apart. */
  static final double RESOLUTION = 1e-6;

  /** The nearest few may be strays beside a crowd, so it is looked for around this rank. */
  static final int RANK = 10;

  private static final int SAMPLES = 24;

  /** The extent of a tight crowd, as a share of its distance from the target. */
  private static final double TIGHT_EXTENT = 0.12;

  private static final double LOOSE_EXTENT = 0.6;

  /** Looks for a crowd around the node of that rank, counted from 1, or around the last. */
  static Crowding around(int rank, long[] view, Space space, Space.Point target)
      throws IOException {
    int center = Scored.node(view[Math.min(rank, view.length) - 1]);
    double distance = target.distanceTo(center);
    Space.Point from = space.at(center);
    double[] extents = new double[Math.min(SAMPLES, view.length)];
    for (int i = 0; i < extents.length; i++) {
      int other = Scored.node(view[(int) ((long) i * view.length / extents.length)]);
      extents[i] = other == center ? Double.POSITIVE_INFINITY : from.distanceTo(other) - RESOLUTION;
    }
    Arrays.sort(extents);
    if (extents.length > 1 && extents[1] <= TIGHT_EXTENT * distance) {
      return TIGHT;
    }
    // the more of the view a crowd fills, the looser it may be
    for (int i = 1; i < extents.length; i++) {
      if (extents[i] <= Math.min(LOOSE_EXTENT, TIGHT_EXTENT + (double) i / SAMPLES) * distance) {
        return LOOSE;
      }
    }
    return NONE;
  }
}
