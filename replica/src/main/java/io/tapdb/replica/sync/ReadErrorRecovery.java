// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.replica.data.PendingReopen;

/**
 * Carries out a member's {@link PendingReopen} after a transient read error: it pauses replication,
 * reopens the data, and resumes. The oplog does not change, so the member keeps its role, and a
 * primary its term. Confined to one executor.
 */
record ReadErrorRecovery(
    PlaneContext context, DataPlaneQueue orders, OplogServer source, SecondarySide following) {

  /**
   * Starts the recovery if it is due and the data plane is idle; polled often.
   *
   * @param resume takes up the course of the data plane again
   */
  void reopenIfDue(Runnable resume) {
    PendingReopen pendingReopen = context.data().pendingReopen();
    if (orders.isBusy() || !pendingReopen.isDue()) {
      return;
    }
    orders.begin();
    source.close("this member is reopening its data");
    following.stop(
        () ->
            pendingReopen.reopen(
                () -> context.replicationExecutor().execute(() -> opened(resume))));
  }

  private void opened(Runnable resume) {
    if (orders.isClosed()) {
      return;
    }
    context.opened();
    resume.run();
    orders.end();
  }
}
