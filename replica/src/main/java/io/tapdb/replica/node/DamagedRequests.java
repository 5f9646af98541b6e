// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.election.message.MemberState;
import io.tapdb.oplog.OplogDamagedException;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.fitness.Verdict;
import io.tapdb.replica.port.DamageErrors;
import io.tapdb.replica.port.SetView;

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
    if (failure instanceof OplogDamagedException
        || failure.getCause() instanceof OplogDamagedException) {
      node.data().condition().readerFailed(node.clock().nanos());
    }
    // even if all members are damaged, another one may have these data
    return new TapdbException(
        node.hasOtherMembers()
            ? ErrorCode.NOT_PRIMARY_OR_SECONDARY
            : ErrorCode.DATA_CORRUPTION_DETECTED,
        "the request has met damaged data on this node: " + node.healing().explanation());
  }

  /** Whether this member is about to stop serving, or to hand over. */
  private boolean mayLeave() {
    SetView view = node.member().view();
    Verdict verdict = node.data().condition().verdict();
    if (!node.hasOtherMembers() || !view.state().isReadable()) {
      return false;
    }
    return switch (verdict.healing().step()) {
      case NONE -> true;
      case OFF, NO_SOURCE, SOURCE_DIFFERS -> verdict.isAside();
      default -> verdict.isAside() || (view.isWritable() && hasElectableSecondary(view));
    };
  }

  private static boolean hasElectableSecondary(SetView view) {
    return view.config().orElseThrow().electable().stream()
        .flatMap(each -> view.core().member(each.id()).stream())
        .anyMatch(each -> each.isUp() && each.state() == MemberState.SECONDARY);
  }

  /** Drivers retry only once, and would find this member still in service. */
  @Override
  public void whenRetryGoesElsewhere(Runnable task) {
    await(MAX_POLLS, task);
  }

  private void await(int polls, Runnable task) {
    if (polls == 0 || !mayLeave()) {
      task.run();
    } else {
      node.workers().reserve().schedule(POLL_MILLIS, () -> await(polls - 1, task));
    }
  }
}
