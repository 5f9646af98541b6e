// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.Amnesia;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.message.Position;
import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.MemberView;
import io.tapdb.replica.health.Finding;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Says when a member that has lost its disk waits for another one. */
final class AmnesiaFinding {
  private final SetConfig config;
  private final CoreView view;

  private AmnesiaFinding(SetConfig config, CoreView view) {
    this.config = config;
    this.view = view;
  }

  static Optional<Finding> of(SetConfig config, CoreView view) {
    return new AmnesiaFinding(config, view).find();
  }

  private Optional<Finding> find() {
    List<String> waiting = voters(each -> each.isUp() && waits(each));
    List<String> silent = voters(each -> !each.isUp());
    int helping = config.voterCount() - waiting.size() - silent.size();
    boolean isNeeded = helping < config.voteMajority();
    // the questions are usually answered long before the copy is complete
    boolean lasts =
        !voters(each -> each.isUp() && waits(each) && each.state() == MemberState.SECONDARY)
            .isEmpty();
    if (waiting.isEmpty() || (silent.isEmpty() ? !lasts || !hasAsking() : !isNeeded)) {
      return Optional.empty();
    }
    String effect = hasPrimary() ? "majority writes wait: " : "there is no primary: ";
    String text =
        (isNeeded ? effect : "")
            + String.join(", ", waiting)
            + " began with an empty or older disk, and cannot know which writes it has acknowledged"
            + " until it hears from "
            + (silent.isEmpty() ? "all other voters" : String.join(", ", silent))
            + ". Start those, and let them reach each other. If they are lost for good, force a"
            + " configuration without them: rs.reconfig(cfg, {force: true}). That loses the writes"
            + " which no reachable member has, also majority writes"
            + newest();
    DocWriter hosts = new DocWriter().putTexts("hosts", silent).putTexts("waiting", waiting);
    return Optional.of(new Finding("waitsForMember", text, hosts.build()));
  }

  private boolean hasAsking() {
    return view.members().stream().anyMatch(each -> each.amnesia() == Amnesia.ASKING);
  }

  private boolean hasPrimary() {
    return view.role().primaryId() != -1;
  }

  /** One that catches up acknowledges writes, and one in its initial sync ends that by itself. */
  private boolean waits(MemberView member) {
    return member.amnesia() == Amnesia.ASKING
        || (member.amnesia() == Amnesia.CATCHING_UP
            && member.state() == MemberState.SECONDARY
            && !hasPrimary());
  }

  private List<String> voters(Predicate<MemberView> kind) {
    return config.voters().stream()
        .filter(voter -> view.member(voter.id()).filter(kind).isPresent())
        .map(voter -> voter.host().toString())
        .toList();
  }

  /** Positions have no wall time after a restart, so this goes by the timestamp. */
  private String newest() {
    Position newest =
        view.members().stream()
            .filter(MemberView::isUp)
            .map(each -> each.log().written())
            .reduce(Position.NONE, Position::later);
    return newest.equals(Position.NONE)
        ? "; no reachable member has any"
        : "; their newest write is of " + Instant.ofEpochSecond(newest.opTime().seconds());
  }
}
