// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.fitness;

import io.tapdb.oplog.OpTime;

/**
 * The state of a member's stores and oplog at one moment.
 *
 * @param verdict the last one about their damage
 * @param isStuck whether the data change no more, which a verdict may not know yet
 * @param isStalled whether a read error that may still pass has kept them so for too long
 * @param isDiskFull whether they lack the disk space to grow
 * @param durabilityFloor the newest entry that the member may have acknowledged, and no longer has
 */
public record FileHealth(
    Verdict verdict,
    boolean isStuck,
    boolean isStalled,
    boolean isDiskFull,
    OpTime durabilityFloor) {
  public static final FileHealth INTACT =
      new FileHealth(Verdict.FIT, false, false, false, OpTime.NULL);
}
