// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.election.config.ConfigCommitment;
import io.tapdb.election.config.ConfigRefusal;
import io.tapdb.election.config.ConfigRules;
import io.tapdb.election.config.NextConfig;
import io.tapdb.election.config.ReconfigRules;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.MemberView;
import io.tapdb.oplog.OpTime;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Validates a reconfig on the primary and creates the configuration to install. */
record Reconfiguration(ConfigRules rules, boolean force, boolean writeConcernChosen) {
  /**
   * Why the change is not allowed, or empty.
   *
   * @param needed what must be committed under the current configuration before it is replaced
   */
  Optional<ConfigRefusal> check(CoreView view, SetConfig proposed, OpTime needed) {
    SetConfig present = view.config().orElseThrow();
    Optional<ConfigRefusal> refusal =
        new ReconfigRules(rules, force, writeConcernChosen, view.selfId()).check(present, proposed);
    if (refusal.isPresent() || force) {
      return refusal;
    }
    return ConfigCommitment.check(present, holdings(view), needed);
  }

  /** The configuration to install for a proposed one. */
  SetConfig next(CoreView view, SetConfig proposed, RandomGenerator random) {
    SetConfig present = view.config().orElseThrow();
    return force
        ? NextConfig.forced(present, proposed, random)
        : NextConfig.proposed(present, proposed, view.selfId(), view.role().term());
  }

  /** The configuration and the progress that each member last reported. */
  static Map<Integer, ConfigCommitment.Holding> holdings(CoreView view) {
    Map<Integer, ConfigCommitment.Holding> byId = new TreeMap<>();
    for (MemberView member : view.members()) {
      // one that has forgotten its term may follow a primary that it has helped to replace
      boolean counts = member.isUp() && member.amnesia().knowsTerm();
      if (counts) {
        byId.put(
            member.id(),
            new ConfigCommitment.Holding(member.config(), member.log().durable().opTime()));
      }
    }
    return byId;
  }

  /** Whether a majority of the voters has installed the current configuration. */
  static boolean isHeld(CoreView view) {
    return view.config()
        .map(config -> ConfigCommitment.isOnMajority(config, holdings(view)))
        .orElse(false);
  }
}
