// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.explorer;

import io.tapdb.election.HealingFloor;
import io.tapdb.election.Relearning;
import io.tapdb.election.Relearning.Testimony;
import io.tapdb.election.VoteRecord;
import io.tapdb.election.Voter;
import io.tapdb.election.explorer.Bounds.Kind;
import io.tapdb.election.message.Amnesia;
import io.tapdb.oplog.OpTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Crashes, lost disks and lost oplogs, and how a member comes back from them. */
record DiskSteps(Bounds bounds) {
  void addTo(List<Step> steps, int members) {
    if (bounds.has(Kind.CRASH)) {
      Step.addForEach(steps, members, "m%d restarts", this::restart);
    }
    if (bounds.has(Kind.LOST_DISK)) {
      Step.addForPairs(
          steps, members, "m%d loses its disk, and gets the configuration of m%d", this::wipe);
      Step.addForPairs(steps, members, "m%d hears from m%d", this::hear);
    }
    if (bounds.has(Kind.LOST_OPLOG)) {
      Step.addForEach(steps, members, "m%d loses its oplog", this::loseLog);
      Step.addForPairs(
          steps,
          members,
          "m%d heals, in touch with m%d",
          (state, node, other) -> heal(state, node, List.of(other)));
      Step.addForEach(
          steps,
          members,
          "m%d heals, in touch with all",
          (state, node, same) -> heal(state, node, state.nodes()));
    }
  }

  /** The guarantees exclude a lost disk beside a restart in the middle of a removal. */
  private ModelState restart(ModelState state, Node node, Node same) {
    return node.isRemoving && bounds.has(Kind.LOST_DISK) ? null : state.with(node.restarted());
  }

  /** The guarantees need one voter that keeps each committed entry. */
  private boolean mayLose(ModelState state, Node node) {
    return state.faults() < bounds.faults()
        && state.nodes().stream()
            .anyMatch(
                each ->
                    each.id != node.id
                        && votesEverywhere(state, each)
                        && each.log.startsWith(state.committed()));
  }

  private static boolean votesEverywhere(ModelState state, Node node) {
    return state.nodes().stream().allMatch(each -> each.config.members().get(node.id).isVoter());
  }

  /** The guarantees also exclude a member that still takes a grown set for one of two voters. */
  private static boolean hasOutdatedPair(ModelState state) {
    return state.nodes().stream()
        .filter(each -> each.config.voterCount() <= 2)
        .anyMatch(
            pair ->
                state.nodes().stream()
                    .anyMatch(
                        each ->
                            each.config.voterCount() > 2
                                && each.config.version().isNewerThan(pair.config.version())));
  }

  private ModelState wipe(ModelState state, Node node, Node other) {
    if (!mayLose(state, node) || hasOutdatedPair(state)) {
      return null;
    }
    Node empty = new Node(node.id, other.config);
    empty.vote = VoteRecord.NONE.forgotten();
    return state.withFault().with(empty);
  }

  private ModelState hear(ModelState state, Node before, Node other) {
    if (!before.vote.isForgotten() || before.lesson != null) {
      return null;
    }
    // a candidacy ends after a time that the member knows
    boolean isLate = state.nodes().stream().allMatch(each -> (each.granted & 1 << before.id) == 0);
    OpTime newest = Voter.lastWritten(other.last(), other.floor, false);
    boolean remembers = other.amnesia() == Amnesia.NONE;
    Map<Integer, Testimony> heard = new TreeMap<>(before.heard);
    heard.put(
        other.id,
        new Testimony(
            remembers,
            other.term,
            other.leads(),
            other.config.version(),
            other.isRemoving,
            newest,
            isLate));
    Node node = before.inTerm(other.term);
    node.lesson = Relearning.learn(node.config, node.id, heard).orElse(null);
    node.heard = node.lesson == null ? heard : Map.of();
    return state.with(node.settled());
  }

  private ModelState loseLog(ModelState state, Node node, Node same) {
    if (!mayLose(state, node) || node.log.isEmpty()) {
      return null;
    }
    Node damaged = node.copy();
    damaged.log = "";
    damaged.isLogLost = true;
    return state.withFault().with(damaged.restarted());
  }

  /** Sets the floor; the copy follows like that of a new member. */
  private ModelState heal(ModelState state, Node before, List<Node> asked) {
    if (!before.isLogLost) {
      return null;
    }
    Node node = before.inTerm(asked.stream().mapToLong(each -> each.term).max().orElseThrow());
    Set<Integer> inTouch = new HashSet<>();
    Set<Integer> witnesses = new HashSet<>();
    OpTime newest = OpTime.NULL;
    int primary = -1;
    for (Node each : asked) {
      if (each.amnesia().knowsTerm()) {
        inTouch.add(each.id);
      }
      if (each.amnesia() == Amnesia.NONE && each.floor.equals(OpTime.NULL)) {
        witnesses.add(each.id);
      }
      newest = each.last().isAfter(newest) ? each.last() : newest;
      primary = each.leads() && each.term == node.term ? each.id : primary;
    }
    Optional<OpTime> floor =
        new HealingFloor(node.config, node.id, node.term, primary, inTouch, witnesses, newest)
            .bound();
    node.isLogLost = false;
    node.floor = floor.orElse(OpTime.NULL);
    return floor.isPresent() ? state.with(node) : null;
  }
}
