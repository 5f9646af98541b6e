// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.config.HostPort;
import io.tapdb.oplog.OpTime;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes a member able to replicate again when its oplog does not match its sync source: a rollback
 * or an initial sync.
 *
 * <p>Nothing else appends, applies or serves streams meanwhile.
 */
public interface SyncRepair {
  /** How a rollback or an initial sync ended. */
  enum Outcome {
    /** The oplog matches that of the source, and the data match the oplog. */
    DONE,
    /** Nothing was changed, and that source cannot be used now; another one may work. */
    TRY_ANOTHER,
    /** This member cannot recover without an operator; the reason has been reported. */
    HOPELESS
  }

  /**
   * Begins, and returns at once.
   *
   * @param source the member to compare with or to copy from
   * @param done called once, on any thread
   */
  void begin(HostPort source, Consumer<Outcome> done);

  /**
   * After {@link Outcome#DONE}: the entry up to which the oplog must be applied before the data may
   * be read, because they are older than what could be read here before.
   */
  default OpTime readableFrom() {
    return OpTime.NULL;
  }

  /** The data have reached {@link #readableFrom}. */
  default void onReadable() {}

  /** The source that it began with and should continue with; empty for none. */
  default Optional<HostPort> resumeSource() {
    return Optional.empty();
  }

  /** The status of the last initial sync, null if there was none. */
  default InitialSyncStatus copyStatus() {
    return null;
  }

  /** What the rollbacks since the start have removed. */
  default RollbackCounts rollbacks() {
    return RollbackCounts.NONE;
  }

  /** Aborts as soon as possible, because the node closes; {@code done} need not be called. */
  default void stop() {}
}
