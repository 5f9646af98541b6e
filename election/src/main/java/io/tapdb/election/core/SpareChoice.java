// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.config.SetConfig;
import io.tapdb.election.config.Spares;
import io.tapdb.election.message.MemberState;
import java.util.Comparator;
import java.util.Optional;

/** Which spare a primary promotes, if its set lacks a voter: the freshest one that is ready. */
final class SpareChoice {
  private SpareChoice() {}

  /** The configuration in which that spare votes; empty if none is needed or ready. */
  static Optional<SetConfig> promotion(CoreState core, long term) {
    SetConfig config = core.config();
    if (Spares.missing(config) == 0) {
      return Optional.empty();
    }
    return core.peers.all().stream()
        .filter(peer -> peer.member().options().spare() && isReady(core, peer))
        .max(Comparator.comparing(peer -> peer.log().durable().opTime()))
        .flatMap(peer -> Spares.promote(config, peer.id(), core.selfId(), term));
  }

  /** One more voter can raise the majority, and writes would then wait for a spare that lags. */
  private static boolean isReady(CoreState core, Peer spare) {
    long behind = core.committed().wallMillis() - spare.log().durable().wallMillis();
    return spare.isUp()
        && spare.state() == MemberState.SECONDARY
        && behind <= core.electionTimeout();
  }
}
