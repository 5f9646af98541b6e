// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.message.MemberState;
import io.tapdb.oplog.OpTime;
import java.util.Optional;

/** Whether this member may run for election. */
record Eligibility(CoreState core) {
  /** Why it may not, even if it would win; empty if it may. */
  Optional<String> refusal() {
    if (core.config() == null) {
      return Optional.of("it has no configuration");
    }
    if (core.self() == null) {
      return Optional.of("it is not a member of the configuration");
    }
    if (core.isArbiter()) {
      return Optional.of("it is an arbiter");
    }
    if (!core.self().isElectable()) {
      return Optional.of("its priority is 0");
    }
    MemberState state = core.stateAsFollower();
    if (state != MemberState.SECONDARY) {
      return Optional.of("its state is " + state);
    }
    if (core.lastWritten().equals(OpTime.NULL)) {
      return Optional.of("it has no entries");
    }
    if (core.mayLackAcknowledged() || core.election.lastVote().isForgotten()) {
      return Optional.of("it may lack entries that it has acknowledged");
    }
    if (!core.canLead()) {
      return Optional.of("its files are damaged");
    }
    if (core.isShuttingDown()) {
      return Optional.of("it is shutting down");
    }
    if (new WayIn(core).isMissing()) {
      return Optional.of("too few members can connect to it");
    }
    if (core.election.term() == Long.MAX_VALUE) {
      return Optional.of("there is no higher term");
    }
    return core.isFrozen()
        ? Optional.of("it was told not to run for " + (core.frozenUntil() - core.now()) + " ms")
        : Optional.empty();
  }

  /** Why it may not run, or could not win; empty if it should run. */
  Optional<String> refusalNow() {
    Optional<String> refusal = refusal();
    if (refusal.isPresent() || core.seesMajority()) {
      return refusal;
    }
    return Optional.of("it cannot see a majority of the voters");
  }
}
