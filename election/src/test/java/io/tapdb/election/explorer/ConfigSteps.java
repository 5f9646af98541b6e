// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.explorer;

import io.tapdb.election.config.ConfigCommitment;
import io.tapdb.election.config.ConfigCommitment.Holding;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.Configs;
import io.tapdb.election.config.MemberOptions;
import io.tapdb.election.config.NextConfig;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.explorer.Node.Role;
import io.tapdb.oplog.OpTime;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reconfigurations that give one member a vote, or take it away. */
record ConfigSteps(Bounds bounds) {
  void addTo(List<Step> steps, int members) {
    if (bounds.reconfigurations() > 0) {
      Step.addForPairs(steps, members, "m%d changes whether m%d votes", this::reconfigure);
      Step.addForPairs(steps, members, "m%d gets the configuration of m%d", this::fetch);
    }
  }

  private ModelState reconfigure(ModelState state, Node node, Node other) {
    int version = node.config.version().version();
    if (node.role != Role.PRIMARY || version > bounds.reconfigurations() || !isCommitted(node)) {
      return null;
    }
    boolean votes = node.config.members().get(other.id).isVoter();
    SetConfig changed =
        Configs.with(
            node.config, other.id, votes ? MemberOptions.NON_VOTING : MemberOptions.ORDINARY);
    SetConfig proposed = Configs.versioned(changed, version + 1, ConfigVersion.NO_TERM);
    Node primary = node.copy();
    primary.config = NextConfig.proposed(node.config, proposed, node.id, node.term);
    primary.isRemoving = votes && primary.config.voteMajority() > 1;
    primary.configHolders = 0;
    primary.committedBefore = primary.committed;
    return state.with(primary);
  }

  private static boolean isCommitted(Node primary) {
    Map<Integer, Holding> holdings = new HashMap<>();
    for (int id = 0; id < primary.config.members().size(); id++) {
      boolean holds = id == primary.id || (primary.configHolders & 1 << id) != 0;
      ConfigVersion version = holds ? primary.config.version() : ConfigVersion.NONE;
      holdings.put(id, new Holding(version, primary.entry(primary.row(id))));
    }
    OpTime needed =
        Collections.max(List.of(primary.firstOwn(), primary.entry(primary.committedBefore)));
    return ConfigCommitment.check(primary.config, holdings, needed).isEmpty();
  }

  private ModelState fetch(ModelState state, Node before, Node other) {
    if (!other.config.version().isNewerThan(before.config.version())) {
      return null;
    }
    Node node = before.followerIn(Math.max(before.term, other.term));
    node.config = other.config;
    node.isRemoving = false;
    return state.with(node);
  }
}
