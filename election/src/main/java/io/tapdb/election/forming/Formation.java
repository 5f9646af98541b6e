// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.forming;

import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.MemberList;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.NodeReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides, for a node that was started with a list of members, what a survey calls for. */
public final class Formation {
  private static final Move ASK_AGAIN = new Move.Wait("");

  private final NodeReport own;
  private final MemberList listed;
  private final Survey survey;

  private Formation(NodeReport own, Survey survey) {
    this.own = own;
    this.listed = own.listed();
    this.survey = survey;
  }

  /** The move of the node with that report, after its last two surveys. */
  public static Move next(NodeReport own, Survey earlier, Survey later) {
    Move move = new Formation(own, later).decide(rulesOutASet(earlier, later));
    // one mistake must not hide another, such as a node with the wrong key
    return move instanceof Move.Stuck stuck && !later.silent().isEmpty()
        ? new Move.Stuck(stuck.cause() + "; also " + later.silence())
        : move;
  }

  /**
   * Whether it is certain that no set exists, after two surveys of which one ended before the other
   * began. Every listed node is free, since any that is silent may be the last one with the data.
   * Answers are given at different times, so the same processes must give them twice. A process
   * never loses a configuration; hence at a moment between the two surveys none had one.
   */
  private static boolean rulesOutASet(Survey earlier, Survey later) {
    return later.silent().isEmpty()
        && later.hosts(report -> report.stage() != NodeReport.Stage.FREE).isEmpty()
        && later.equals(earlier);
  }

  private Move decide(boolean mayFound) {
    Optional<String> conflict = otherName().or(this::twoSets).or(this::oneNodeTwice);
    if (own.stage() == NodeReport.Stage.SETTLED || own.stage() == NodeReport.Stage.PRIMARY) {
      return new Move.Done(
          conflict.or(
              () -> lacking(own.config().orElseThrow().dataVoters().stream().map(Member::host))));
    }
    if (conflict.isPresent()) {
      return new Move.Stuck(conflict.get());
    }
    HostPort self = survey.namesOf(own).stream().filter(listed::has).findFirst().orElse(null);
    if (self == null) {
      return survey.silent().isEmpty()
          ? new Move.Stuck("--members does not name this node: other nodes answer at " + listed)
          : new Move.Wait("this node has not found itself in --members yet; " + survey.silence());
    }
    boolean setExists = !survey.hosts(report -> report.config().isPresent()).isEmpty();
    return setExists ? enter(self) : found(self, mayFound);
  }

  private Move found(HostPort self, boolean mayFound) {
    List<HostPort> differing = survey.hosts(report -> !report.listed().agreesWith(listed));
    if (!differing.isEmpty()) {
      MemberList other = reportOf(differing.getFirst()).listed();
      return new Move.Stuck(
          differing.getFirst()
              + " was started "
              + (other.isEmpty() ? "without --members" : "with --members " + other)
              + ", and this node with "
              + listed
              + "; a new set needs the same list on all");
    }
    List<HostPort> holders = survey.hosts(NodeReport::hasData);
    if (holders.size() > 1) {
      return new Move.Stuck(
          new MemberList(holders)
              + " each have data of their own; start all but one of them on an empty directory");
    }
    HostPort founder = (holders.isEmpty() ? survey.hosts(any -> true) : holders).getFirst();
    if (mayFound && founder.equals(self) && own.stage() == NodeReport.Stage.FREE) {
      return new Move.Found(listed.firstConfig(own.setName(), self));
    }
    return survey.silent().isEmpty() ? ASK_AGAIN : new Move.Wait(survey.silence());
  }

  private Move enter(HostPort self) {
    if (own.hasData() && own.config().isEmpty()) {
      return new Move.Stuck(
          "the set exists, and this node has other data; start it on an empty directory");
    }
    if (!survey.next(listed).stream().allMatch(survey::hasAsked)) {
      return ASK_AGAIN;
    }
    List<HostPort> primaries =
        survey.hosts(
            report -> report.stage() == NodeReport.Stage.PRIMARY && report.config().isPresent());
    if (!primaries.isEmpty()) {
      return join(self, primaries.getFirst());
    }
    if (!survey.silent().isEmpty()) {
      return new Move.Wait("the set exists, but no primary is known; " + survey.silence());
    }
    return survey.hosts(NodeReport::hasData).isEmpty()
        ? new Move.Stuck(
            "the set exists, but no member has its data; stop all nodes and empty their"
                + " directories, then restore a backup into one or begin anew")
        : ASK_AGAIN;
  }

  private Move join(HostPort self, HostPort primary) {
    SetConfig config = reportOf(primary).config().orElseThrow();
    MemberList members = MemberList.of(config);
    MemberList ofPrimary = reportOf(primary).listed();
    if (survey.namesOf(own).stream().anyMatch(members::has)) {
      // heartbeats bring it the configuration
      return ASK_AGAIN;
    }
    if (members.hosts().stream()
        .anyMatch(host -> !listed.has(host) && survey.silent().containsKey(host))) {
      return new Move.Wait(
          "a member that is not listed may be this node under another name; " + survey.silence());
    }
    // it was removed on purpose, unless the list has shrunk with the set and now grows again
    if (own.hasData() && (ofPrimary.isEmpty() || ofPrimary.has(self))) {
      return new Move.Done(
          Optional.of(
              self
                  + " was removed from the set; to bring it back, run rs.add() on the"
                  + " primary, or start it on an empty directory"));
    }
    return lacking(
            members.hosts().stream().filter(host -> ofPrimary.isEmpty() || ofPrimary.has(host)))
        .or(() -> lackingHorizons(self, config))
        .<Move>map(Move.Stuck::new)
        .orElseGet(() -> new Move.Join(primary, listed.adding(self, config)));
  }

  private Optional<String> lackingHorizons(HostPort self, SetConfig config) {
    return listed.horizonsLacking(self, config).stream()
        .findFirst()
        .map(
            name ->
                "the set has the horizon '"
                    + name
                    + "'; give this node its address there by --horizons, or add it with rs.add()");
  }

  private Optional<String> lacking(Stream<HostPort> members) {
    MemberList lacked = new MemberList(members.filter(host -> !listed.has(host)).toList());
    return lacked.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "--members lacks " + lacked + ", which the set has; only rs.remove() removes a member");
  }

  private Optional<String> otherName() {
    return survey.hosts(report -> !report.setName().equals(own.setName())).stream()
        .findFirst()
        .map(
            host ->
                host
                    + " was started for the set '"
                    + reportOf(host).setName()
                    + "', and this node for '"
                    + own.setName()
                    + "'");
  }

  private Optional<String> twoSets() {
    List<HostPort> inSets = survey.hosts(report -> report.setId().isPresent());
    return inSets.stream()
        .filter(host -> !reportOf(host).setId().equals(reportOf(inSets.getFirst()).setId()))
        .findFirst()
        .map(
            host ->
                "the data directories of "
                    + inSets.getFirst()
                    + " and "
                    + host
                    + " belong to different sets of the same name");
  }

  private Optional<String> oneNodeTwice() {
    return survey.reports().values().stream()
        .map(report -> survey.namesOf(report).stream().filter(listed::has).toList())
        .filter(names -> names.size() > 1)
        .findFirst()
        .map(
            names -> "--members names one node twice, as " + names.get(0) + " and " + names.get(1));
  }

  private NodeReport reportOf(HostPort host) {
    return survey.reports().get(host);
  }
}
