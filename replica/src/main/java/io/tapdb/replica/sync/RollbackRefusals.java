// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.oplog.OpTime;

/** Messages for rollbacks that are not allowed, with what an operator can do. */
final class RollbackRefusals {
  static final String WHAT_TO_DO =
      "To keep data that exist only here, copy the data directory first. Then remove the"
          + " directory's content and start this member again: it will copy the data from another one";

  private RollbackRefusals() {}

  /** The newest common entry is older than the stable store. */
  static IllegalStateException belowBase(OpTime flushed, OpTime last, String source) {
    return new IllegalStateException(
        "the oplog of this member ends at "
            + last
            + ", and the last entry it has in common with "
            + source
            + " is older than "
            + flushed
            + ", up to which the data are on disk for good; that cannot be rolled back. "
            + WHAT_TO_DO);
  }

  /** Truncating the oplog would remove majority-committed entries. */
  static IllegalStateException committed(OpTime common, OpTime committed) {
    return new IllegalStateException(
        "this member would have to roll back the entries after "
            + common
            + ", but those up to "
            + committed
            + " are known to be committed: its set has continued from an older state. "
            + WHAT_TO_DO);
  }

  /** The rollback would remove more than is allowed. */
  static IllegalStateException tooLong(long seconds, long limit) {
    return new IllegalStateException(
        "this member would have to roll back entries of "
            + seconds
            + " seconds, and rollbackTimeLimitSecs allows "
            + limit
            + ". Start it with a higher limit, or let it copy the data. "
            + WHAT_TO_DO);
  }
}
