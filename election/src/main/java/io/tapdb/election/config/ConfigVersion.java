// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.config;

/**
 * Orders the configurations of a set: by the term of the primary that made them, then by number.
 *
 * <p>This is no total order: a forced configuration has no term and is compared with every other
 * one by number only.
 *
 * @param version 1 or higher
 * @param term {@link #NO_TERM} if no primary made it
 */
public record ConfigVersion(int version, long term) {
  /** The term of a configuration that was proposed or forced by a user, not made by a primary. */
  public static final long NO_TERM = -1;

  /** The version that a member without a configuration reports; older than every other. */
  public static final ConfigVersion NONE = new ConfigVersion(-2, NO_TERM);

  public boolean isNewerThan(ConfigVersion other) {
    if (term == NO_TERM || other.term == NO_TERM || term == other.term) {
      return version > other.version;
    }
    return term > other.term;
  }

  @Override
  public String toString() {
    return "{version: " + version + ", term: " + term + "}";
  }
}
