// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.replica.peer.Line;
import java.util.Locale;

/** What the line from an origin says about a reader that waits or lags. */
public final class LineLoad {
  private static final double FULL = 0.8;

  private LineLoad() {}

  /** Whether the line is what limits its readers. */
  public static boolean isFull(Line line) {
    return line.busy() > FULL && line.bytesPerSecond() > 0;
  }

  /**
   * Whether an answer that is late is on its way. A call fails within seconds unless bytes arrive.
   *
   * @param hasFailed whether a call for it has failed; then the bytes may be those of others
   */
  public static boolean carriesAnswer(Line line, boolean hasFailed) {
    return hasFailed ? isFull(line) : line.busy() > 0 && line.bytesPerSecond() > 0;
  }

  /** Its rate and round trip, for people. */
  public static String describe(Line line) {
    return String.format(
        Locale.ROOT,
        "%.1f Mbit/s with a round trip of %.0f ms",
        line.bytesPerSecond() * 8 / 1e6,
        line.roundTripNanos() / 1e6);
  }
}
