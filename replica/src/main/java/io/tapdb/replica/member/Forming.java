// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.MemberList;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.forming.Formation;
import io.tapdb.election.forming.Move;
import io.tapdb.election.forming.Survey;
import io.tapdb.election.message.MessageException;
import io.tapdb.election.message.NodeReport;
import io.tapdb.replica.data.BsonDocuments;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Brings a node that was started with a list of members into its set: surveys the hosts and does
 * what {@link Formation} decides, until the node is a member or learns that it was removed. It
 * changes a set only as an operator would, by initiating it or by {@code replSetReconfig}.
 *
 * <p>Confined to the member's executor.
 */
public final class Forming {
  private static final int LOG_FOUNDED = 7310442;
  private static final int LOG_ADDED = 7310443;
  private static final int LOG_MISMATCH = 7310444;
  private static final long ANSWER_MILLIS = 5000;
  private static final long PAUSE_MILLIS = 500;
  private static final long LONG_PAUSE_MILLIS = 5000;

  /** Time for the heartbeat of a member that the list lacks, before a set is founded. */
  private static final long LISTEN_MILLIS = 3000;

  private final Member member;
  private final NodePorts ports;
  private final FormingReasons reasons;
  private final Set<HostPort> heard = new HashSet<>();
  private long reachableSince = Long.MAX_VALUE;
  private long roundBegun;
  private boolean isDone;
  private Survey last = Survey.NONE;

  private Forming(Member member, NodePorts ports) {
    this.member = member;
    this.ports = ports;
    this.reasons = new FormingReasons(member, ports.log(), ports.clock());
  }

  /** Begins with a member that has been started; does nothing if it has no list. */
  public static void start(Member member, NodePorts ports) {
    if (!member.listed().isEmpty()) {
      new Forming(member, ports).surveyLater();
    }
  }

  private long nowMillis() {
    return ports.clock().nanos() / 1_000_000;
  }

  private void surveyLater() {
    ports
        .workers()
        .reserve()
        .schedule(
            isDone ? LONG_PAUSE_MILLIS : PAUSE_MILLIS, () -> resume(() -> new Round().begin()));
  }

  private void resume(Runnable task) {
    member.execute(
        () -> {
          if (!member.isClosed()) {
            task.run();
          }
        });
  }

  private void decide(NodeReport own, Survey survey) {
    Move move = Formation.next(own, last, survey);
    last = survey;
    heard.addAll(survey.reports().keySet());
    if (!survey.namesOf(own).isEmpty()) {
      reachableSince = Math.min(reachableSince, nowMillis());
    }
    if (isDone && !(move instanceof Move.Done)) {
      // a node that has been a member does not add itself again
      surveyLater();
      return;
    }
    switch (move) {
      case Move.Found found -> found(found.config());
      case Move.Join join -> join(join.primary(), join.config());
      case Move.Wait wait -> waitFor(wait.reason());
      case Move.Stuck stuck -> stuck(stuck.cause());
      case Move.Done done -> finish(own, done.mismatch());
    }
  }

  /** A listed host that is no member gets no heartbeats, so it is asked until it has answered. */
  private void finish(NodeReport own, Optional<String> mismatch) {
    isDone = true;
    reasons.done();
    if (mismatch.isPresent()) {
      ports
          .log()
          .warn(
              NodeLog.Component.REPL,
              LOG_MISMATCH,
              "The list of members does not match the set, which stays as it is",
              new DocWriter().put("reason", mismatch.get()));
      return;
    }
    MemberList members = MemberList.of(own.config().orElseThrow());
    if (!own.listed().hosts().stream()
        .allMatch(host -> members.has(host) || heard.contains(host))) {
      surveyLater();
    }
  }

  private void found(SetConfig config) {
    // since answers of that age, a node may have restarted on other data and founded a set
    boolean isStale = nowMillis() - roundBegun >= LISTEN_MILLIS;
    if (isStale || nowMillis() - reachableSince < LISTEN_MILLIS) {
      surveyLater();
      return;
    }
    last.reports()
        .forEach((host, report) -> member.reportedLevels().reported(host, report.featureLevel()));
    member
        .configChange()
        .found(
            config,
            AdminReply.of(
                note -> resume(() -> changed(LOG_FOUNDED, "Founded the set", config)),
                why -> resume(() -> waitFor(why.getMessage()))));
  }

  /** The primary refuses the proposal by its version if the set has changed since the survey. */
  private void join(HostPort primary, SetConfig config) {
    Doc command =
        new DocWriter()
            .put("replSetReconfig", BsonDocuments.bytes(config.toPublicBson()))
            .put("maxTimeMS", ANSWER_MILLIS)
            .build();
    call(
        primary,
        command,
        reply -> changed(LOG_ADDED, "Added this node to the set", config),
        reason -> waitFor(primary + " has not added this node: " + reason));
  }

  private void changed(int id, String message, SetConfig config) {
    ports
        .log()
        .info(
            NodeLog.Component.REPL,
            id,
            message,
            new DocWriter().put("members", MemberList.of(config).toString()));
    waitFor("");
  }

  private void waitFor(String reason) {
    reasons.waits(reason);
    surveyLater();
  }

  private void stuck(String cause) {
    reasons.stuck(cause);
    surveyLater();
  }

  private void call(HostPort host, Doc command, Consumer<Doc> done, Consumer<String> failed) {
    long deadline = nowMillis() + ANSWER_MILLIS;
    ports
        .peers()
        .call(
            host,
            command,
            ANSWER_MILLIS,
            Peers.ReplyListener.of(
                reply ->
                    resume(
                        ElectionMessages.isOk(reply)
                            ? () -> done.accept(reply)
                            : () -> failed.accept(refusal(reply))),
                // the text of a timeout differs each time
                reason ->
                    resume(
                        () ->
                            failed.accept(
                                nowMillis() < deadline
                                    ? reason.lines().findFirst().orElse("")
                                    : "timed out"))));
  }

  private static String refusal(Doc reply) {
    return reply.get("code").sameBytes(Value.of(ErrorCode.COMMAND_NOT_FOUND.code()))
        ? "its version does not know --members"
        : ElectionMessages.problem(reply);
  }

  /** One survey, which ends when every call has. */
  private final class Round {
    private final List<HostPort> hosts = last.next(member.listed());
    private final Map<HostPort, NodeReport> reports = new HashMap<>();
    private final Map<HostPort, String> silent = new HashMap<>();

    void begin() {
      roundBegun = nowMillis();
      Doc question = new DocWriter().put(NodeReport.COMMAND, 1).build();
      for (HostPort host : hosts) {
        call(host, question, reply -> answered(host, reply), reason -> failed(host, reason));
      }
    }

    private void answered(HostPort host, Doc reply) {
      try {
        reports.put(host, NodeReport.parse(BsonDocuments.tree(reply)));
      } catch (MessageException malformed) {
        silent.put(host, malformed.getMessage());
      }
      endIfComplete();
    }

    private void failed(HostPort host, String reason) {
      silent.put(host, reason);
      endIfComplete();
    }

    private void endIfComplete() {
      if (reports.size() + silent.size() == hosts.size()) {
        member.describe(own -> resume(() -> decide(own, new Survey(reports, silent))));
      }
    }
  }
}
