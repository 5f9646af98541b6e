// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.health;

import java.util.stream.Stream;

/** A state in which a node refuses the writes of users, or keeps them all waiting. */
public enum WriteStop {
  BLOCKED("writesBlocked"),
  FSYNC_LOCKED("fsyncLocked"),
  SHORT_OF_ROOM("shortOfRoom"),
  DISK_FULL("diskFull"),
  DISK_STALLED("diskStalled"),
  HEAP_NEARLY_FULL("heapNearlyFull");

  private final String problem;

  WriteStop(String problem) {
    this.problem = problem;
  }

  /** Its name as a problem, in {@code serverStatus} and in the metrics. */
  public String problem() {
    return problem;
  }

  /** Whether a finding reports one of these states. */
  public static boolean isReportedBy(Finding finding) {
    return Stream.of(values()).anyMatch(each -> each.problem.equals(finding.problem()));
  }
}
