// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.replset;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.health.FitnessFindings;
import io.tapdb.commands.health.HealthCheck;
import io.tapdb.commands.health.HealthReport;
import io.tapdb.commands.health.RemovalFinding;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.message.MemberState;
import io.tapdb.links.report.LinkHealth;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.compare.Comparison;
import io.tapdb.replica.compare.ComparisonReport;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.port.Workers;
import io.tapdb.replica.sync.MemberPoll;
import io.tapdb.replica.sync.OplogQuery;
import io.tapdb.replica.sync.PeerCalls;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Lists the problems of the set: those that this member sees, and those that its primary does. */
public final class ReplSetHealthCommand extends SetCommand {
  private static final Set<String> FIELDS = Set.of();

  /** Asks for a member's own findings, so that two who take each other for the primary stop. */
  private static final Value OWN = Value.of("own");

  private static final long MEMBER_MILLIS = 500;

  /** The primary may itself wait for a member. */
  private static final long PRIMARY_MILLIS = 2 * MEMBER_MILLIS;

  /** A removed member has to connect first. */
  private static final long REMOVED_MILLIS = 2 * MEMBER_MILLIS;

  private final Workers workers;
  private final HealthCheck check;
  private final LinkHealth links;
  private final Comparison comparison;
  private final Peers peers;
  private final PeerCalls calls;

  public ReplSetHealthCommand(
      Membership member,
      Workers workers,
      HealthCheck check,
      LinkHealth links,
      Comparison comparison,
      Peers peers) {
    super(
        CommandSpec.of("replSetHealth", "lists the problems of the set in plain words")
            .needs(Action.REPL_SET_GET_STATUS.onCluster()),
        FIELDS,
        member);
    this.workers = workers;
    this.check = check;
    this.links = links;
    this.comparison = comparison;
    this.peers = peers;
    this.calls = new PeerCalls(peers, workers);
  }

  @Override
  void run(Invocation invocation, Arguments arguments) {
    boolean asks = !arguments.first().sameBytes(OWN);
    SetView before = member().view();
    poll(
        invocation,
        before,
        polled -> {
          // only the poll has the finding of a removed member
          SetView view = isRemoved(before) || isRemoved(member().view()) ? before : member().view();
          ComparisonReport compared = comparison.report();
          HealthReport own = check.examine(view, polled, compared);
          Consumer<HealthReport> done =
              report ->
                  invocation.reply(
                      withScrub(report.reply(view)).put("comparison", compared.status()));
          if (asks && view.state() != MemberState.PRIMARY && view.primary().isPresent()) {
            askPrimary(view, own, done);
          } else {
            done.accept(own);
          }
        });
  }

  /** Finds what only other members can tell. Both polls may wait for one, so they run together. */
  private void poll(Invocation invocation, SetView view, Consumer<List<Finding>> done) {
    List<Finding> ofLinks = new CopyOnWriteArrayList<>();
    List<Finding> ofMembers = new CopyOnWriteArrayList<>();
    AtomicInteger running = new AtomicInteger(2);
    Runnable ended =
        () -> {
          if (running.decrementAndGet() == 0) {
            done.accept(Stream.concat(ofMembers.stream(), ofLinks.stream()).toList());
          }
        };
    if (view.state() == MemberState.PRIMARY) {
      MemberPoll.ask(
          peers,
          view,
          OplogQuery.survey(List.of()),
          MEMBER_MILLIS,
          answers -> {
            ofMembers.addAll(FitnessFindings.ofOthers(view, answers));
            invocation.guarding(workers).execute(ended);
          });
    } else if (isRemoved(view) && member().whyUnplaced().isEmpty()) {
      OpTime last = member().progress().own().written().opTime();
      MemberPoll.ask(
          peers,
          view,
          OplogQuery.of(List.of(last)),
          REMOVED_MILLIS,
          answers -> {
            ofMembers.add(RemovalFinding.of(view.config().orElseThrow(), last, answers));
            invocation.guarding(workers).execute(ended);
          });
    } else {
      ended.run();
    }
    links.find(
        found -> {
          ofLinks.addAll(found);
          ended.run();
        });
  }

  private static boolean isRemoved(SetView view) {
    return view.config().isPresent() && view.self().isEmpty();
  }

  private DocWriter withScrub(DocWriter reply) {
    check.writeScrubStatus(reply.open("scrub"));
    return reply.close();
  }

  private void askPrimary(SetView view, HealthReport own, Consumer<HealthReport> done) {
    HostPort primary = view.primary().orElseThrow().host();
    String self = view.self().map(member -> member.host().toString()).orElse("");
    calls.ask(
        primary,
        new DocWriter().put(name(), OWN).build(),
        PRIMARY_MILLIS,
        reply -> done.accept(own.withPrimary(primary.toString(), reply, self)),
        failure -> {
          String why = failure.code() == 0 ? "it does not answer" : failure.reason();
          done.accept(own.withSilentPrimary(primary.toString(), why));
        });
  }
}
