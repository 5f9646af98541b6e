// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.election.message.Position;
import io.tapdb.replica.flow.FlowStatus;
import io.tapdb.replica.health.WritePath;
import io.tapdb.replica.level.ReportedLevels;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.Progress;
import java.util.List;

/**
 * The state of a set as one of its members sees it.
 *
 * @param view the roles in the set
 * @param rows the progress that the members reported
 * @param own the newest entry that readers see here
 * @param committed the commit point
 * @param flow the state of flow control
 * @param waiting what waits on this member
 * @param levels which members support the feature level of the data
 * @param whyUnformed why the node is not in the set of its list of members; empty if it is, or has
 *     no list
 * @param whyUnplaced why the node has not found itself in its configuration; else empty
 * @param steadyMillis the current monotonic time
 */
record Symptoms(
    SetView view,
    List<Progress.Row> rows,
    Position own,
    Position committed,
    FlowStatus flow,
    Waiting waiting,
    Levels levels,
    String whyUnformed,
    String whyUnplaced,
    long steadyMillis) {

  /**
   * The feature level of the data, and the levels that the other members support.
   *
   * @param data the level of the data
   */
  record Levels(int data, ReportedLevels reported) {}

  /**
   * What waits on this member, and for what.
   *
   * @param forMembers acknowledgements that have waited for other members for longer than {@link
   *     #USUAL_MILLIS}
   * @param path what may stop writes on this member
   */
  record Waiting(int forMembers, WritePath path) {
    /** Under load some write is always on its way to the secondaries, which is no problem. */
    static final long USUAL_MILLIS = 2000;

    /** The field of a finding with that time. */
    static final String LONGER_THAN = "longerThanMillis";
  }
}
