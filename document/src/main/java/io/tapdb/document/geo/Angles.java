// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

/**
 * Bounds for the rounding errors of angles to cells. These are computed from chords, which are
 * least exact between opposite points.
 */
final class Angles {
  private static final double RELATIVE_ERROR = 1e-7;
  private static final double ABSOLUTE_ERROR = 1e-13;

  private Angles() {}

  static double atLeast(double radians) {
    return Math.max(0, radians * (1 - RELATIVE_ERROR) - ABSOLUTE_ERROR);
  }

  static double atMost(double radians) {
    return radians * (1 + RELATIVE_ERROR) + ABSOLUTE_ERROR;
  }
}
