// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.election.config.ConfigRefusal;
import io.tapdb.election.core.CoreRefusal;

/** Maps refusals of the election core to error codes. */
public final class Refusals {
  private static final String FIRST_STEP =
      "run rs.initiate() here, or rs.add() on the primary of an existing set";

  /** What to say instead on a node that is {@linkplain Membership#whyUnplaced unplaced}. */
  public static final String UNPLACED =
      "this node has the configuration of a set, but has not found itself in it";

  private Refusals() {}

  /** The error of a command that needs a set, on a member that has no configuration yet. */
  public static TapdbException notInitiated(Membership member) {
    return new TapdbException(
        ErrorCode.NOT_YET_INITIALIZED,
        "no replset config has been received; "
            + (member.whyUnplaced().isEmpty() ? FIRST_STEP : UNPLACED));
  }

  /**
   * The error of a command that this member cannot run in its state, with a way out if it has no
   * set.
   */
  public static TapdbException ofState(ErrorCode code, String message, Membership member) {
    if (!member.whyUnplaced().isEmpty()) {
      return new TapdbException(code, message + "; " + UNPLACED);
    }
    return new TapdbException(
        code,
        member.view().config().isPresent()
            ? message
            : message + "; this node is in no set yet: " + FIRST_STEP);
  }

  public static TapdbException of(ConfigRefusal refusal) {
    ErrorCode code =
        switch (refusal.kind()) {
          case INVALID -> ErrorCode.INVALID_REPLICA_SET_CONFIG;
          case INCOMPATIBLE -> ErrorCode.NEW_REPLICA_SET_CONFIGURATION_INCOMPATIBLE;
          case NODE_NOT_FOUND -> ErrorCode.NODE_NOT_FOUND;
          case NODE_NOT_ELECTABLE -> ErrorCode.NODE_NOT_ELECTABLE;
          case NOT_COMMITTED -> ErrorCode.CURRENT_CONFIG_NOT_COMMITTED_YET;
        };
    return new TapdbException(code, refusal.message());
  }

  public static TapdbException of(CoreRefusal refusal) {
    return new TapdbException(ErrorCode.valueOf(refusal.kind().name()), refusal.message());
  }
}
