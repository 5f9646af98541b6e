// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.Member;
import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.MemberView;
import io.tapdb.election.view.MemberView.Obstacle;
import io.tapdb.replica.health.Finding;
import java.util.List;
import java.util.Optional;

/** The findings about members that run, but to which others cannot connect. */
record NetworkFindings(CoreView view) {
  /** The field of a finding whose members need not be started. */
  static final String RUNNING = "running";

  private static final String CHECK_PORT =
      "Check the firewall in front of its port, and that it listens at the address of its name";

  /** Whether a member runs, but cannot be asked for its vote or its entries. */
  boolean isBlocked(Member member) {
    Obstacle obstacle = obstacle(member);
    return obstacle != Obstacle.NONE && obstacle != Obstacle.CANNOT_CONNECT;
  }

  /** Whether the set has a primary, although this member cannot connect to it. */
  boolean hasDistantPrimary() {
    return view.member(view.role().leaderId())
        .filter(leader -> !leader.isUp() && leader.obstacle() != Obstacle.NONE)
        .isPresent();
  }

  /** Why there is no primary, if these voters would complete a majority. */
  static Finding noMajority(int needed, List<String> blocked, DocWriter numbers) {
    return new Finding(
        "noPrimaryNoMajority",
        "there is no primary: an election takes "
            + needed
            + " votes, and these voting members run, but cannot be connected to: "
            + String.join(", ", blocked)
            + ". Mend the network",
        numbers.putTexts("hosts", blocked).put(RUNNING, true).build());
  }

  Optional<Finding> about(Member member) {
    return switch (obstacle(member)) {
      case NONE, CANNOT_CONNECT -> Optional.empty();
      case NO_WAY_IN -> Optional.of(noWayIn(member));
      case TAKES_NO_CONNECTIONS ->
          Optional.of(
              unreachable(
                  member,
                  " runs and connects to this member, but takes no connections from it",
                  CHECK_PORT));
      case CUT_OFF ->
          Optional.of(
              unreachable(
                  member,
                  " runs and is in contact with other members, but this one cannot connect to it",
                  "Check the network between the two"));
    };
  }

  private Finding noWayIn(Member member) {
    List<String> shutOut =
        view.config().orElseThrow().members().stream()
            .filter(other -> obstacle(other) == Obstacle.CANNOT_CONNECT)
            .map(other -> other.host().toString())
            .toList();
    boolean knowsWho = member.id() == view.selfId() && !shutOut.isEmpty();
    return new Finding(
        "takesNoConnections",
        member.host()
            + " takes no connections from "
            + (knowsWho ? String.join(", ", shutOut) : "other members")
            + ", so too few can replicate from it for it to be primary. "
            + CHECK_PORT,
        new DocWriter().put("host", member.host().toString()).build());
  }

  private Finding unreachable(Member member, String what, String advice) {
    String message = view.member(member.id()).orElseThrow().contact().message();
    String source = view.member(view.selfId()).map(MemberView::syncSource).orElse("");
    boolean leads = member.id() == view.role().leaderId();
    boolean isChained = leads && !source.isEmpty() && !source.equals(member.host().toString());
    return new Finding(
        "memberUnreachable",
        (leads ? "the primary " : "")
            + member.host()
            + what
            + (message.isEmpty() ? "" : ": " + message)
            + (isChained ? "; this member replicates through " + source : "")
            + ". "
            + advice,
        new DocWriter().put("host", member.host().toString()).put("message", message).build());
  }

  private Obstacle obstacle(Member member) {
    return view.member(member.id()).map(MemberView::obstacle).orElse(Obstacle.NONE);
  }
}
