// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.explorer;

import static io.tapdb.election.explorer.ModelState.require;

import io.tapdb.election.Quorum;
import io.tapdb.election.config.Member;
import io.tapdb.election.explorer.Bounds.Kind;
import io.tapdb.election.explorer.Node.Role;
import io.tapdb.oplog.Divergence;
import io.tapdb.oplog.Divergence.Own;
import io.tapdb.oplog.Divergence.Source;
import io.tapdb.oplog.Divergence.Verdict;
import io.tapdb.oplog.OpTime;
import java.util.List;

/** Writes, initial sync, fetching, rollback, the commit point and read rounds. */
record ReplicationSteps(Bounds bounds) {
  void addTo(List<Step> steps, int members) {
    Step.addForEach(steps, members, "m%d writes", this::write);
    Step.addForPairs(steps, members, "m%d copies m%d", this::copy);
    Step.addForPairs(steps, members, "m%d replicates from m%d", this::pull);
    Step.addForPairs(steps, members, "m%d reports to m%d", this::report);
    if (bounds.has(Kind.READ)) {
      Step.addForEach(steps, members, "m%d begins a linearizable read", this::read);
    }
  }

  private ModelState write(ModelState state, Node node, Node same) {
    if (node.role != Role.PRIMARY || node.log.length() >= bounds.entries()) {
      return null;
    }
    Node primary = node.copy();
    primary.log += primary.term;
    return commit(state, primary);
  }

  /** The committed entries of a source, which its store may have. */
  static String stored(ModelState state, Node source) {
    return source.log.substring(0, Math.max(1, source.common(state.committed())));
  }

  private ModelState copy(ModelState state, Node node, Node source) {
    if (!node.log.isEmpty() || node.isArbiter() || node.isLogLost || source.log.isEmpty()) {
      return null;
    }
    Node copied = node.inTerm(source.term);
    copied.log = stored(state, source);
    copied.owed = source.last();
    return state.with(copied.settled());
  }

  /**
   * Fetches one entry, or rolls back those that the source lacks. The member knows exactly which of
   * its entries are committed, so it would refuse every wrong rollback; that must never be needed.
   */
  private ModelState pull(ModelState state, Node before, Node from) {
    if (before.log.isEmpty() || from.log.isEmpty() || before.role == Role.PRIMARY) {
      return null;
    }
    if (before.term >= from.term && before.log.startsWith(from.log)) {
      return null;
    }
    Node node = before.inTerm(from.term);
    int common = node.common(from.log);
    Own own = new Own(node.last(), node.entry(node.common(state.committed())));
    Source source = new Source(from.has(node.last()), from.entry(1), from.last());
    Verdict verdict = Divergence.beforeSearch(own, source);
    switch (verdict == Verdict.SEARCH
        ? Divergence.afterSearch(own, source, node.entry(common))
        : verdict) {
      case FOLLOW -> {
        require(from.log.startsWith(node.log), "a member follows another history");
        node.log = from.log.substring(0, Math.min(from.log.length(), node.log.length() + 1));
      }
      case ROLL_BACK -> {
        if (node.leads()) {
          return null;
        }
        require(common >= node.common(state.committed()), "a committed entry is rolled back");
        node = node.followerIn(node.term);
        node.log = node.log.substring(0, common);
      }
      case SOURCE_BEHIND -> {}
      case SEARCH, TOO_STALE, REFUSE ->
          require(
              Divergence.mayBeAbandoned(from.last(), state.committedIn()),
              "a member cannot go on from a newer log");
    }
    return state.with(node.settled());
  }

  private ModelState report(ModelState state, Node before, Node leader) {
    if (leader.role != Role.PRIMARY) {
      return null;
    }
    Node node = before.inTerm(leader.term);
    if (!node.amnesia().knowsTerm() || !Quorum.counts(node.term, leader.term)) {
      return state.with(node).with(leader.inTerm(node.term));
    }
    Node primary = leader.copy();
    primary.raiseRow(node.id, primary.log.startsWith(node.log) ? node.log.length() : 0);
    if (bounds.reconfigurations() > 0 && node.config.version().equals(primary.config.version())) {
      primary.configHolders |= node.self().isVoter() ? 1 << node.id : 0;
      primary.isRemoving &=
          Integer.bitCount(primary.configHolders) + 1 < primary.config.voteMajority();
    }
    primary.roundAnswers |= primary.isReading ? 1 << node.id : 0;
    checkRead(primary);
    return commit(state.with(node), primary);
  }

  private ModelState commit(ModelState state, Node primary) {
    List<OpTime> durable =
        primary.config.dataVoters().stream()
            .map(member -> primary.entry(primary.row(member.id())))
            .toList();
    OpTime onMajority = Quorum.commitPoint(durable, primary.config.writeMajority());
    OpTime point =
        Quorum.advanceCommitPoint(primary.entry(primary.committed), onMajority, primary.firstOwn());
    primary.committed = (int) point.seconds();
    String log = primary.log.substring(0, primary.committed);
    require(
        log.startsWith(state.committed()) || state.committed().startsWith(log),
        "two histories are committed");
    boolean grows = log.length() > state.committed().length();
    return (grows ? state.withCommitted(log, primary.term) : state).with(primary);
  }

  /** Only a primary that lacks a committed entry can give a wrong answer, so no other reads. */
  private ModelState read(ModelState state, Node node, Node same) {
    if (node.role != Role.PRIMARY || node.isReading || node.log.startsWith(state.committed())) {
      return null;
    }
    Node primary = node.copy();
    primary.isReading = true;
    checkRead(primary);
    return state.with(primary);
  }

  /** Reports from before the read have round 0, and those after it round 1. */
  private static void checkRead(Node primary) {
    if (!primary.isReading) {
      return;
    }
    int answers = 0;
    for (Member member : primary.config.dataVoters()) {
      long round = (primary.roundAnswers >> member.id()) & 1;
      answers += member.id() == primary.id || Quorum.confirms(round, 1) ? 1 : 0;
    }
    require(
        answers < primary.config.writeMajority(), "a linearizable read misses a committed entry");
  }
}
