// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.concern;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.parameter.Parameters;

/** Maps read concerns to snapshots of the data. */
public record ReadConcern(
    NodeData data, Membership member, Parameters parameters, ConcernDefaults defaults) {
  /** The snapshot that a request asks for; its cursor keeps reading from it. */
  public ReadAt at(Doc command) {
    if (!member.isInSet()) {
      return ReadAt.NEWEST;
    }
    return switch (level(command)) {
      case "majority" -> majority();
      case "snapshot" -> snapshot(command);
      default -> ReadAt.NEWEST;
    };
  }

  private ReadAt majority() {
    if (!parameters.enableMajorityReadConcern.get()) {
      throw new TapdbException(
          ErrorCode.READ_CONCERN_MAJORITY_NOT_ENABLED,
          "Majority read concern requested, but it is not supported by this node, which was started"
              + " with enableMajorityReadConcern=false");
    }
    return ReadAt.majority(() -> committed());
  }

  /** Whether a read sees only data that can never be rolled back. */
  public boolean isSettled(Doc command) {
    String level = level(command);
    return level.equals("majority") || level.equals("snapshot");
  }

  /**
   * One snapshot for the whole read: the one that is named, or the newest majority-committed one.
   */
  private ReadAt snapshot(Doc command) {
    Value concern = command.get("readConcern");
    Value named = concern.isDocument() ? concern.doc().get("atClusterTime") : Value.MISSING;
    if (named.type() == BsonTypes.TIMESTAMP) {
      return ReadAt.entry(named.int64());
    }
    if (committed() == 0 || data.engine().published().equals(OpTime.NULL)) {
      throw new TapdbException(
          ErrorCode.SNAPSHOT_UNAVAILABLE,
          "this member does not know the majority commit point yet; try again");
    }
    return ReadAt.majoritySnapshot(() -> committed());
  }

  private long committed() {
    return member.progress().committed().opTime().timestamp();
  }

  /** The level that a request names, or the default. */
  public String level(Doc command) {
    Value concern = command.get("readConcern");
    Value level = concern.isDocument() ? concern.doc().get("level") : Value.MISSING;
    return level.isString() ? level.string() : defaults.readLevel();
  }
}
