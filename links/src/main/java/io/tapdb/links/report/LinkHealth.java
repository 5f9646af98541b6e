// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.report;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.Member;
import io.tapdb.engine.link.LinkState;
import io.tapdb.links.feed.LineLoad;
import io.tapdb.links.run.LinkLabel;
import io.tapdb.links.run.LinkStatus;
import io.tapdb.links.run.Links;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.health.Remedies;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.Workers;
import io.tapdb.replica.sync.MemberPoll;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Finds links that have stopped, fail or lag, and members that would run them differently. */
public final class LinkHealth {
  private static final long TIMEOUT_MILLIS = 500;
  private static final long BEHIND_SECONDS = 10;

  /** What a new primary must share with the old one for cluster replication to go on. */
  private static final List<String> PARAMETERS =
      List.of(
          "clusterReplicationSlaveNum",
          "clusterReplicationMasterCtl",
          "clusterReplicationExecutionUsername");

  private final NodeData data;
  private final Membership member;
  private final Parameters parameters;
  private final Workers workers;
  private final Links links;
  private final Peers peers;
  private volatile Check more = done -> done.accept(List.of());

  /** A search for findings, which begins on a worker and passes them on once, on any thread. */
  public interface Check {
    void find(Consumer<List<Finding>> done);
  }

  public LinkHealth(
      NodeData data,
      Membership member,
      Parameters parameters,
      Workers workers,
      Links links,
      Peers peers) {
    this.data = data;
    this.member = member;
    this.parameters = parameters;
    this.workers = workers;
    this.links = links;
    this.peers = peers;
  }

  /** Adds the findings of a part that is assembled after the links. */
  public void alsoRun(Check check) {
    more = check;
  }

  /** Passes on the findings, on any thread. */
  public void find(Consumer<List<Finding>> done) {
    if (member.view().self().filter(Member::isArbiter).isPresent()) {
      // it has no links, and its parameters never count
      done.accept(List.of());
      return;
    }
    DocWriter command = new DocWriter().put("getParameter", 1);
    PARAMETERS.forEach(name -> command.put(name, 1));
    // both may wait for a member, so they run together
    AtomicReference<List<MemberPoll.Answer>> answers = new AtomicReference<>();
    AtomicReference<List<Finding>> others = new AtomicReference<>();
    AtomicInteger running = new AtomicInteger(2);
    Runnable ended =
        () -> {
          if (running.decrementAndGet() == 0) {
            workers.execute(() -> done.accept(findings(answers.get(), others.get())));
          }
        };
    MemberPoll.ask(
        peers,
        member.view(),
        command.build(),
        TIMEOUT_MILLIS,
        all -> {
          answers.set(all);
          ended.run();
        });
    Consumer<List<Finding>> found =
        all -> {
          others.set(all);
          ended.run();
        };
    workers.execute(() -> more.find(found));
  }

  private List<Finding> findings(List<MemberPoll.Answer> answers, List<Finding> others) {
    List<Finding> findings = new ArrayList<>();
    var unused = data.use(() -> links.statuses().forEach(link -> check(link, findings)));
    answers.stream()
        .filter(answer -> answer.reply() != null)
        .forEach(answer -> compare(answer, findings));
    findings.addAll(others);
    return findings;
  }

  /** Adds the finding about one link, if there is any. */
  public static void check(LinkStatus link, List<Finding> into) {
    LinkLabel label = link.label();
    String subject = "the link from " + label.origin() + " to " + label.target();
    DocWriter facts = new DocWriter().put("origin", label.origin()).put("target", label.target());
    String why = link.error().isEmpty() ? "" : " (" + link.error() + ")";
    if (link.state() == LinkState.STOPPED && link.definition().isObsolete()) {
      String text = subject + " is STOPPED" + why + "; this set has taken over its databases";
      into.add(
          new Finding("linkStopped", text, facts.put("task", link.row().task() + 1).build(), ""));
    } else if (link.state() == LinkState.STOPPED) {
      into.add(
          new Finding(
              "linkStopped",
              subject + " is STOPPED" + why + "; " + label.startCommand() + " lets it go on",
              facts.put("task", link.row().task() + 1).build(),
              label.kind().equals(LinkLabel.CLUSTER)
                  ? Remedies.startClusterLink()
                  : Remedies.startLink(label.target(), label.origin())));
    } else if (link.state() == LinkState.ENABLED && !link.error().isEmpty()) {
      into.add(new Finding("linkWaits", subject + " waits: " + link.error(), facts.build()));
    } else if (link.state() == LinkState.ENABLED && isBehindFullLine(link)) {
      String text =
          subject
              + " is "
              + link.lag().seconds()
              + " s behind because the line from its origin is full: it carries "
              + LineLoad.describe(link.line());
      link.writeLine(facts.put("lagSeconds", link.lag().seconds()));
      into.add(new Finding("linkBehind", text, facts.build()));
    }
  }

  private static boolean isBehindFullLine(LinkStatus link) {
    return link.lag() != null
        && link.lag().seconds() >= BEHIND_SECONDS
        && link.line() != null
        && LineLoad.isFull(link.line());
  }

  private void compare(MemberPoll.Answer answer, List<Finding> into) {
    for (String name : PARAMETERS) {
      Value theirs = answer.reply().get(name);
      Value ours = parameters.has(name) ? parameters.show(name) : theirs;
      if (!theirs.isMissing() && !theirs.sameBytes(ours)) {
        into.add(
            new Finding(
                "parameterDiffers",
                name
                    + " is "
                    + theirs
                    + " on "
                    + answer.host()
                    + " and "
                    + ours
                    + " here: cluster replication would change with the primary",
                new DocWriter().put("host", answer.host()).put("parameter", name).build()));
      }
    }
  }
}
