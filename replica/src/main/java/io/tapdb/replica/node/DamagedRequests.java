// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.replica.data.Condition;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.port.DamageErrors;

/** Fails the requests that meet damage, so that drivers retry them elsewhere if they can. */
record DamagedRequests(NodeContext node) implements DamageErrors {
  private static final long POLL_MILLIS = 10;

  /** Longer than asking the other members and handing over take. */
  private static final int MAX_POLLS = 500;

  @Override
  public TapdbException errorFor(Throwable failure) {
    if (!node.data().damage().met(failure, Damage.Notice.READ)) {
      return null;
    }
    // even if all members are damaged, another one may have these data
    return new TapdbException(
        node.hasOtherMembers()
            ? ErrorCode.NOT_PRIMARY_OR_SECONDARY
            : ErrorCode.DATA_CORRUPTION_DETECTED,
        "the request has met damaged data on this node: " + node.healing().explanation());
  }

  private boolean mayLeave() {
    return node.healing() != Condition.Healing.NO_SOURCE && node.healing() != Condition.Healing.OFF;
  }

  /** Drivers retry only once, and would find this member still in service. */
  @Override
  public void whenRetryGoesElsewhere(Runnable task) {
    await(MAX_POLLS, task);
  }

  private void await(int polls, Runnable task) {
    if (polls == 0 || !mayLeave() || !node.member().view().state().isReadable()) {
      task.run();
    } else {
      node.workers().reserve().schedule(POLL_MILLIS, () -> await(polls - 1, task));
    }
  }
}
