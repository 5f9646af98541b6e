// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.fitness;

/**
 * The part that a member may take in its set, all things considered.
 *
 * @param canSucceed whether a damaged primary may leave the set to it
 * @param isOffered whether drivers are to send it reads while its state allows them
 * @param whyUnready why it is not ready even if it has caught up; empty if it is. Probes need no
 *     login, so this names no file and no index
 */
public record Role(Lead lead, boolean canSucceed, boolean isOffered, String whyUnready) {
  /** That of a fully fit member. */
  public static final Role FULL = new Role(Lead.WILLINGLY, true, true, "");

  /** How willingly a member is primary. */
  public enum Lead {
    WILLINGLY,
    AS_LAST_RESORT,
    NEVER
  }
}
