// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.ConfigLevel;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.view.CoreView.LeaderPhase;
import io.tapdb.election.view.CoreView.Role;
import io.tapdb.election.view.MemberView;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.level.ReportedLevels;
import io.tapdb.replica.member.Refusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Explains what is wrong with a set: why it has no primary, which members lag, and what writes wait
 * for.
 */
final class Diagnosis {
  private static final int SECONDS = 1000;

  private final Symptoms seen;
  private final SetConfig config;
  private final NetworkFindings network;
  private final List<Finding> findings = new ArrayList<>();

  private Diagnosis(Symptoms seen, SetConfig config) {
    this.seen = seen;
    this.config = config;
    this.network = new NetworkFindings(seen.view().core());
  }

  /** All findings, the most important first; empty if the set is healthy. */
  static List<Finding> of(Symptoms seen) {
    if (!seen.whyUnplaced().isEmpty()) {
      String text =
          Refusals.UNPLACED
              + ": "
              + seen.whyUnplaced()
              + ". It keeps looking. Its own name must resolve on its machine, to an address on"
              + " which it listens. If it is none of the listed hosts, it was removed";
      return List.of(new Finding("selfNotFound", text, Doc.EMPTY));
    }
    Optional<SetConfig> config = seen.view().config();
    if (config.isEmpty() && !seen.whyUnformed().isEmpty()) {
      String text = "the set has not formed, or this node has not joined it: " + seen.whyUnformed();
      return List.of(new Finding("notInitiated", text, Doc.EMPTY, ""));
    }
    if (config.isEmpty()) {
      return List.of(
          new Finding(
              "notInitiated",
              "this node has no replica set configuration: run replSetInitiate on one node, or add"
                  + " this one to a set that has a primary",
              new DocWriter().build()));
    }
    if (seen.view().self().isEmpty()) {
      // it sends no heartbeats, so it knows nothing of the others; see RemovalFinding
      return List.of();
    }
    Diagnosis diagnosis = new Diagnosis(seen, config.get());
    Optional<Finding> amnesia = AmnesiaFinding.of(config.get(), seen.view().core());
    diagnosis.primary();
    if (amnesia.isPresent()) {
      diagnosis.findings.removeIf(each -> each.problem().equals("noPrimaryYet"));
      diagnosis.findings.add(amnesia.get());
    }
    diagnosis.findings.addAll(seen.waiting().path().findings());
    diagnosis.self();
    diagnosis.members();
    diagnosis.findings.addAll(
        ReplicaShortage.of(config.get(), diagnosis::runs, diagnosis.role().primaryId() != -1));
    diagnosis.lag();
    diagnosis.writes();
    return diagnosis.findings;
  }

  private void add(String problem, String text, DocWriter numbers) {
    findings.add(new Finding(problem, text, numbers.build()));
  }

  private Role role() {
    return seen.view().core().role();
  }

  private boolean isUp(Member member) {
    return seen.view().core().member(member.id()).map(MemberView::isUp).orElse(false);
  }

  private boolean runs(Member member) {
    return isUp(member) || network.isBlocked(member);
  }

  private MemberState state(Member member) {
    boolean self = member.id() == seen.view().core().selfId();
    return self
        ? seen.view().state()
        : seen.view().core().member(member.id()).map(MemberView::state).orElse(MemberState.UNKNOWN);
  }

  private void primary() {
    if (role().primaryId() != -1 || network.hasDistantPrimary()) {
      return;
    }
    List<String> silent = new ArrayList<>();
    List<String> blocked = new ArrayList<>();
    int up = 0;
    for (Member voter : config.voters()) {
      if (network.isBlocked(voter)) {
        blocked.add(voter.host().toString());
      } else if (isUp(voter)) {
        up++;
      } else {
        silent.add(voter.host().toString());
      }
    }
    DocWriter numbers =
        new DocWriter()
            .put("votesNeeded", config.voteMajority())
            .put("votersUp", up)
            .put("voters", config.voterCount());
    if (up < config.voteMajority() && up + blocked.size() >= config.voteMajority()) {
      findings.add(NetworkFindings.noMajority(config.voteMajority(), blocked, numbers));
      return;
    }
    if (up < config.voteMajority()) {
      add(
          "noPrimaryNoMajority",
          "there is no primary: an election takes "
              + config.voteMajority()
              + " of "
              + config.voterCount()
              + " votes, and only "
              + up
              + " of the voting members are reachable from here; unreachable: "
              + String.join(", ", silent)
              + ". Start them. If they are lost for good, force a configuration without them, which loses the"
              + " writes that only they had: rs.reconfig(cfg, {force: true})",
          numbers.putTexts("hosts", silent));
      return;
    }
    electable(numbers);
  }

  /** Whether a set that has a majority can elect somebody. */
  private void electable(DocWriter numbers) {
    List<String> able = new ArrayList<>();
    for (Member each : config.electable()) {
      if (isUp(each) && !network.isBlocked(each) && state(each).isReadable()) {
        able.add(each.host().toString());
      }
    }
    if (able.isEmpty()) {
      add(
          "noPrimaryNobodyElectable",
          "there is no primary: a majority is reachable, but no electable member: each one is"
              + " down, takes no connections, has no readable data, or has priority 0",
          numbers);
    } else {
      add(
          "noPrimaryYet",
          "there is no primary: an election is expected within "
              + config.settings().timeouts().electionTimeoutMillis()
              + " ms; electable members: "
              + String.join(", ", able),
          numbers.putTexts("hosts", able));
    }
  }

  private void self() {
    if (role().tooStale()) {
      add(
          "tooStale",
          "this member is too stale: the oplogs of the others no longer reach back to its last"
              + " entry. Run resync on it",
          new DocWriter());
    }
    if (role().maintenance() > 0) {
      add(
          "maintenance",
          "this member is in maintenance mode and answers no reads: run replSetMaintenance: false"
              + " as often as it was enabled",
          new DocWriter().put("begun", role().maintenance()));
    }
    long frozen = role().frozenUntil() - seen.steadyMillis();
    if (role().frozenUntil() > 0 && frozen > 0) {
      add(
          "frozen",
          "this member will not run for election for another " + frozen / SECONDS + " s",
          new DocWriter().put("seconds", frozen / SECONDS));
    }
    if (role().phase() == LeaderPhase.CATCH_UP || role().phase() == LeaderPhase.DRAIN) {
      add(
          "primaryCatchingUp",
          "this member was elected but accepts no writes yet: it is catching up with the others",
          new DocWriter().put("term", role().term()));
    }
  }

  private void members() {
    for (Member member : config.members()) {
      boolean self = member.id() == seen.view().core().selfId();
      MemberState state = state(member);
      DocWriter host = new DocWriter().put("host", member.host().toString());
      network.about(member).ifPresent(findings::add);
      if (!self && !runs(member)) {
        down(member, host);
      } else if (!self && isTooOld(member)) {
        add(
            "memberTooOld",
            member.host()
                + " cannot take part in this set: it "
                + seen.levels().reported().whyUnsupported(member.host(), neededLevel()),
            host.put("featureLevel", neededLevel()));
      } else if (state == MemberState.STARTUP2) {
        add(
            "firstCopy",
            member.host() + " is in initial sync and can neither be read nor become primary",
            host);
      } else if (state == MemberState.ROLLBACK) {
        add(
            "rollback",
            member.host() + " is rolling back entries that the set does not have",
            host);
      } else if (state == MemberState.RECOVERING && !(self && role().maintenance() > 0)) {
        add("recovering", member.host() + " is recovering and cannot be read", host);
      }
    }
  }

  /** What a member must support to get the data and the configuration. */
  private int neededLevel() {
    return Math.max(seen.levels().data(), ConfigLevel.of(config));
  }

  private boolean isTooOld(Member member) {
    int reported = seen.levels().reported().of(member.host());
    return reported != ReportedLevels.UNKNOWN_LEVEL && reported < neededLevel();
  }

  private void down(Member member, DocWriter host) {
    MemberView.Contact contact =
        seen.view().core().member(member.id()).map(MemberView::contact).orElse(null);
    long answered = contact == null ? MemberView.NEVER : contact.answered();
    boolean received = answered != MemberView.NEVER;
    long seconds = received ? (seen.steadyMillis() - answered) / SECONDS : 0;
    String message = contact == null ? "" : contact.message();
    add(
        "memberDown",
        member.host()
            + (received
                ? " has not answered for " + seconds + " s"
                : " has never answered as a member")
            + (message.isEmpty() ? "" : ": " + message),
        host.put("silentSeconds", seconds).put("message", message));
  }

  private long behindMillis(Member member) {
    if (member.id() == seen.view().core().selfId()) {
      return 0;
    }
    return seen.rows().stream()
        .filter(row -> row.memberId() == member.id())
        .map(row -> row.log().applied().wallMillis())
        .filter(wall -> wall > 0)
        .map(wall -> Math.max(0, seen.own().wallMillis() - wall))
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  /** Which members lag, and which of them hold the commit point back; only a primary knows. */
  private void lag() {
    if (role().phase() != LeaderPhase.WRITABLE && role().phase() != LeaderPhase.STEPPING_DOWN) {
      return;
    }
    List<String> holding = new ArrayList<>();
    for (Member member : config.members()) {
      long behind = member.isArbiter() ? 0 : behindMillis(member);
      long allowed = 2L * SECONDS + SECONDS * (long) member.options().secondaryDelaySecs();
      if (behind > allowed) {
        if (isUp(member) && behind != Long.MAX_VALUE) {
          behind(member, behind);
        }
        if (member.isDataVoter()) {
          holding.add(member.host().toString());
        }
      }
    }
    long committedBehind = seen.own().wallMillis() - seen.committed().wallMillis();
    boolean stands =
        seen.own().isAfter(seen.committed())
            && seen.committed().wallMillis() > 0
            && committedBehind > 2L * SECONDS;
    if (stands && !holding.isEmpty()) {
      add(
          "commitPointHeld",
          "the commit point is "
              + committedBehind / SECONDS
              + " s behind: an entry is committed once "
              + config.writeMajority()
              + " of "
              + config.dataVoters().size()
              + " data-bearing voters have it, and change streams wait for that; lagging: "
              + String.join(", ", holding),
          new DocWriter()
              .put("lagMillis", committedBehind)
              .put("needed", config.writeMajority())
              .put("dataVoters", config.dataVoters().size())
              .putTexts("hosts", holding));
    }
  }

  private void behind(Member member, long millis) {
    add(
        "memberBehind",
        member.host() + " is " + millis / SECONDS + " s behind this primary",
        new DocWriter().put("host", member.host().toString()).put("lagMillis", millis));
  }

  private void writes() {
    if (seen.flow().lagged() || seen.flow().waiting() > 0) {
      add(
          "flowControl",
          "flow control throttles writes to "
              + Math.round(seen.flow().limit())
              + " a second because a majority is "
              + seen.flow().lagMillis()
              + " ms behind; "
              + writesWait(seen.flow().waiting()),
          new DocWriter()
              .put("targetRateLimit", Math.round(seen.flow().limit()))
              .put("lagMillis", seen.flow().lagMillis())
              .put("waiting", seen.flow().waiting()));
    }
    if (seen.waiting().forMembers() > 0) {
      add(
          "writesWaitForMembers",
          writesWait(seen.waiting().forMembers())
              + " for the members that write concerns require, for more than "
              + Symptoms.Waiting.USUAL_MILLIS / SECONDS
              + " s now",
          new DocWriter()
              .put("waiting", seen.waiting().forMembers())
              .put(Symptoms.Waiting.LONGER_THAN, Symptoms.Waiting.USUAL_MILLIS));
    }
    if (role().phase() == LeaderPhase.STEPPING_DOWN) {
      add("steppingDown", "writes wait because this primary is stepping down", new DocWriter());
    }
  }

  private static String writesWait(long writes) {
    return writes + (writes == 1 ? " write waits" : " writes wait");
  }
}
