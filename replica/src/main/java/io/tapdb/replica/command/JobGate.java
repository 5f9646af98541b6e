// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WouldBlock;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.level.StoredLevel;
import io.tapdb.replica.link.job.Job;
import io.tapdb.replica.node.FeatureLevels;
import java.util.List;

/**
 * Lets clients store a job only once the data have {@link FeatureLevel#LINKS}, because a primary of
 * an earlier version would neither run it nor check who writes it. Only inserts and updates can
 * store one: transactions, {@code $out} and {@code $merge} cannot write to {@link Job#STORED}.
 */
public final class JobGate {
  private final NodeData data;
  private final FeatureLevels levels;

  public JobGate(NodeData data, FeatureLevels levels) {
    this.data = data;
    this.levels = levels;
  }

  /** Whether an insert has to wait for the level. That is never lowered, so wrong jobs do not. */
  public boolean delays(Invocation invocation, Namespace namespace, List<Doc> documents) {
    return guards(invocation, namespace)
        && documents.stream().anyMatch(document -> isAccepted(invocation, document));
  }

  /** Whether an update has to wait for the level. */
  public boolean delays(Invocation invocation, UpdateStatement statement) {
    return guards(invocation, statement.target().namespace())
        && (statement.upsert() || changesBelowLevel());
  }

  /** Once the data have the level, changing a job needs no majority, which may be missing. */
  private boolean changesBelowLevel() {
    return Targets.exists(data, Job.STORED) && StoredLevel.read(data.engine()) < FeatureLevel.LINKS;
  }

  private boolean guards(Invocation invocation, Namespace namespace) {
    if (!namespace.equals(Job.STORED) || levels.isSettled(FeatureLevel.LINKS)) {
      return false;
    }
    if (invocation.isMemoryOnly()) {
      // a write that has waited could no longer be moved to a worker
      throw WouldBlock.INSTANCE;
    }
    return true;
  }

  private static boolean isAccepted(Invocation invocation, Doc job) {
    try {
      var unused = ClonePrivileges.checkConfigWrite(invocation, Job.STORED, job);
      return true;
    } catch (TapdbException reportedByTheWrite) {
      return false;
    }
  }

  /**
   * Runs the writes of a request: at once, or after raising the level if one of them is delayed.
   */
  public void pass(Invocation invocation, boolean isDelayed, Runnable writes) {
    if (isDelayed) {
      levels.run(FeatureLevel.LINKS, "jobs", invocation.operation(), writes, invocation::fail);
    } else {
      writes.run();
    }
  }
}
