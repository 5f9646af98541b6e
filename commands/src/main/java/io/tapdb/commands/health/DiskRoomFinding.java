// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.port.ProcessFacts;
import java.util.Optional;

/** Warns of a disk that will soon be full, while deleting data still helps. */
final class DiskRoomFinding {
  private static final String PROBLEM = "diskNearlyFull";

  /** A disk should have one of so many bytes free. */
  private static final int SHARE = 10;

  /** So much is enough on any disk. */
  private static final long ENOUGH_BYTES = 5L << 30;

  private DiskRoomFinding() {}

  /**
   * The warning, if it is due. On a small disk it comes at twice the room at which writes stop.
   *
   * @param host the member; empty if the node is in no set
   */
  static Optional<Finding> of(String host, ProcessFacts.Disk disk, OplogSettings oplog) {
    long needed = oplog.segmentBytes() + oplog.reserveBytes();
    long wanted = Math.max(2 * needed, Math.min(disk.totalBytes() / SHARE, ENOUGH_BYTES));
    long free = disk.totalBytes() - disk.usedBytes();
    // a file system may not tell its size
    if (free >= wanted || disk.totalBytes() == 0) {
      return Optional.empty();
    }
    String text =
        "the disk of "
            + (host.isEmpty() ? "this member" : host)
            + " has only "
            + (free >> 20)
            + " MiB free, and below "
            + (needed >> 20)
            + " MiB writes soon fail, deletes too: free space or enlarge it";
    DocWriter facts =
        new DocWriter()
            .put("host", host)
            .put("freeBytes", free)
            .put("totalBytes", disk.totalBytes());
    return Optional.of(new Finding(PROBLEM, text, facts.build()));
  }

  static boolean isOne(Finding finding) {
    return finding.problem().equals(PROBLEM);
  }
}
