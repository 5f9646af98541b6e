// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.side;

import java.util.Map;

/**
 * What kind of server one end is, and so what it can do.
 *
 * @param major with the next two, the version of MongoDB that it is or stands for
 */
public record Server(boolean isTapdb, boolean isSharded, int major, int minor, int patch) {
  /** Whether inserts can keep a {@code Timestamp(0, 0)}, which is otherwise set to the time. */
  boolean keepsEmptyTimestamps() {
    return major >= 8
        || (minor == 0
            && patch >= Map.of(5, 29, 6, 17, 7, 13).getOrDefault(major, Integer.MAX_VALUE));
  }

  /** Whether its change streams show definitions, UUIDs and updates as they are logged. */
  public boolean hasExactStreams() {
    return major >= 6;
  }

  /** Whether its change streams can send an event that is too large in fragments. */
  public boolean splitsEvents() {
    return major >= 7 || (major == 6 && (minor > 0 || patch >= 9));
  }

  public boolean hasSphereVersion4() {
    return isTapdb || major > 8 || (major == 8 && minor >= 3);
  }

  /** Whether it can delete single measurements of a time series, and not only whole series. */
  public boolean deletesMeasurements() {
    return major >= 7;
  }

  public boolean canBlockWrites() {
    return major >= 6;
  }

  @Override
  public String toString() {
    return isTapdb
        ? "TapDB"
        : "MongoDB " + major + "." + minor + "." + patch + (isSharded ? ", sharded" : "");
  }
}
