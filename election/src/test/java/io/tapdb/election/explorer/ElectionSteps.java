// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.explorer;

import static io.tapdb.election.explorer.ModelState.require;

import io.tapdb.election.CatchUpRules;
import io.tapdb.election.EvidenceRules;
import io.tapdb.election.Quorum;
import io.tapdb.election.VoteAnswer;
import io.tapdb.election.VoteRequest;
import io.tapdb.election.VoteRules;
import io.tapdb.election.config.NextConfig;
import io.tapdb.election.explorer.Bounds.Kind;
import io.tapdb.election.explorer.Node.Role;
import java.util.List;

/** From a follower to a primary that takes writes. A member may run at any time. */
record ElectionSteps(Bounds bounds) {
  private static final long HOUR_MILLIS = 3_600_000;

  void addTo(List<Step> steps, int members) {
    Step.addForEach(steps, members, "m%d runs for election", this::campaign);
    Step.addForPairs(steps, members, "m%d asks m%d for its vote", this::ask);
    if (bounds.has(Kind.CATCH_UP)) {
      Step.addForEach(steps, members, "m%d ends its catch-up", this::endCatchUp);
    }
    if (bounds.has(Kind.EVIDENCE)) {
      Step.addForPairs(steps, members, "m%d wrongly takes m%d for dead", this::suspect);
    }
  }

  private static VoteAnswer answer(Node voter, Node candidate, boolean dryRun) {
    return VoteRules.answer(
        voter.asVoter(),
        new VoteRequest(
            "rs",
            dryRun,
            candidate.term,
            candidate.id,
            candidate.config.version(),
            candidate.last()));
  }

  private static boolean isEligible(Node node) {
    return !node.leads() && node.self().isElectable() && !node.isCopying();
  }

  private ModelState campaign(ModelState state, Node node, Node same) {
    if (!isEligible(node) || node.term >= bounds.terms()) {
      return null;
    }
    Node candidate = node.inTerm(node.term + 1);
    if (!(answer(candidate, candidate, false) instanceof VoteAnswer.Granted own)) {
      return null;
    }
    candidate.vote = own.toRecord().orElseThrow();
    candidate.role = Role.CANDIDATE;
    return count(state, candidate, candidate.id);
  }

  private ModelState ask(ModelState state, Node candidate, Node voter) {
    if (candidate.role != Role.CANDIDATE
        || (candidate.granted & 1 << voter.id) != 0
        || !candidate.config.members().get(voter.id).isVoter()
        || (candidate.last().term() <= 0 && voter.hasLostLog())) {
      return null;
    }
    VoteAnswer answer = answer(voter, candidate, false);
    Node asked = voter.inTerm(answer.term());
    if (answer instanceof VoteAnswer.Granted granted) {
      asked.vote = granted.toRecord().orElseThrow();
      return count(state.with(asked), candidate.copy(), voter.id);
    }
    return state.with(asked).with(candidate.inTerm(answer.term()));
  }

  private ModelState count(ModelState state, Node candidate, int voter) {
    candidate.granted |= 1 << voter;
    int votes = Integer.bitCount(candidate.granted);
    if (Quorum.voteResult(candidate.config.voterCount(), votes, 0) != Quorum.Outcome.WON) {
      return state.with(candidate);
    }
    boolean hasRival =
        state.nodes().stream().anyMatch(each -> each.leads() && each.term == candidate.term);
    // once a leader and its voter have both lost their disks, nothing is left of their term
    boolean isReused = state.wasLed(candidate.term) && state.faults() < 2;
    require(!hasRival && !isReused, "a term has two leaders");
    require(
        candidate.term <= state.committedIn() || candidate.log.startsWith(state.committed()),
        "a leader lacks a committed entry");
    candidate.granted = 0;
    candidate.role = Role.CATCHING_UP;
    return state
        .withLed(candidate.term)
        .with(bounds.has(Kind.CATCH_UP) ? candidate : open(candidate));
  }

  /** Any time may pass without an entry, so a member that is ahead may never be heard again. */
  private ModelState endCatchUp(ModelState state, Node leader, Node same) {
    if (leader.role != Role.CATCHING_UP) {
      return null;
    }
    boolean isBehind = state.nodes().stream().anyMatch(each -> each.last().isAfter(leader.last()));
    long deadline = CatchUpRules.deadline(leader.config.settings().timeouts(), 0, 0);
    require(!isBehind || deadline < HOUR_MILLIS, "a leader waits for ever for a silent member");
    return state.with(open(leader.copy()));
  }

  private Node open(Node leader) {
    leader.role = Role.PRIMARY;
    leader.isRemoving = false;
    leader.log += leader.term;
    if (bounds.reconfigurations() > 0) {
      leader.config = NextConfig.ofTerm(leader.config, leader.term);
    }
    return leader;
  }

  /** A dry run against a primary that the other voters still hear and can connect to. */
  private ModelState suspect(ModelState state, Node candidate, Node leader) {
    if (!leader.leads() || !isEligible(candidate) || candidate.term != leader.term) {
      return null;
    }
    int votes = 1;
    for (Node voter : state.nodes()) {
      boolean isAsked = voter.id != candidate.id && voter.id != leader.id && voter.self().isVoter();
      votes += isAsked && agrees(voter, candidate) ? 1 : 0;
    }
    require(votes < candidate.config.voteMajority(), "one member's word replaces a living primary");
    return null;
  }

  private static boolean agrees(Node voter, Node candidate) {
    return voter.term == candidate.term
        && answer(voter, candidate, true) instanceof VoteAnswer.Granted
        && switch (EvidenceRules.judge(true, false, true)) {
          case GRANT -> true;
          case WAIT -> false;
          case PROBE -> EvidenceRules.confirms(false, false);
        };
  }
}
