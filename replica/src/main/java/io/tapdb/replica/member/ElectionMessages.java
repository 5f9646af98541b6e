// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.election.VoteRequest;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.core.Effect;
import io.tapdb.election.core.Event;
import io.tapdb.election.message.HeartbeatReply;
import io.tapdb.election.message.HeartbeatRequest;
import io.tapdb.election.message.MessageException;
import io.tapdb.election.message.VoteReply;
import io.tapdb.replica.data.BsonDocuments;
import io.tapdb.replica.level.ReportedLevels;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Sends the messages of the election core to other members and turns their answers into events. */
final class ElectionMessages {
  private static final long STEP_UP_MILLIS = 10_000;
  private static final long CONFIG_MILLIS = 10_000;

  private static final int LOG_ANSWERED = 7310410;
  private static final int LOG_UNANSWERED = 7310411;
  private static final int LOG_ASKS = 7310420;
  private static final int LOG_NO_VOTE = 7310421;
  private static final int LOG_PROBED = 7310422;

  private final Peers peers;
  private final NodeClock clock;
  private final NodeLog log;
  private final Consumer<Event> events;
  private final int known;
  private final ReportedLevels reported;
  private final AtomicInteger fetches = new AtomicInteger();

  /**
   * Creates the sender.
   *
   * @param known the highest feature level that this member supports
   * @param reported records the levels that others report
   * @param events receives the answers, on any thread
   */
  ElectionMessages(
      Peers peers,
      NodeClock clock,
      NodeLog log,
      int known,
      ReportedLevels reported,
      Consumer<Event> events) {
    this.peers = peers;
    this.clock = clock;
    this.log = log;
    this.known = known;
    this.reported = reported;
    this.events = events;
  }

  void heartbeat(HostPort to, Effect.SendHeartbeat effect) {
    long sent = clock.nanos();
    heartbeat(
        to,
        effect.request(),
        effect.timeoutMillis(),
        new HeartbeatListener() {
          @Override
          public void answered(HeartbeatReply reply) {
            long took = (clock.nanos() - sent) / 1_000_000;
            log.detail(
                NodeLog.Component.REPL_HB,
                LOG_ANSWERED,
                "Received a heartbeat response",
                () ->
                    of(to)
                        .put("durationMillis", took)
                        .put("state", reply.standing().state().toString())
                        .put("term", reply.standing().term()));
            events.accept(new Event.HeartbeatAnswered(effect.memberId(), reply, took));
          }

          @Override
          public void failed(String reason) {
            long took = (clock.nanos() - sent) / 1_000_000;
            log.debug(
                NodeLog.Component.REPL_HB,
                LOG_UNANSWERED,
                "A heartbeat failed",
                () -> of(to).put("durationMillis", took).put("reason", reason));
            events.accept(new Event.HeartbeatFailed(effect.memberId(), reason));
          }
        });
  }

  /** Whether a configuration may be on its way here. */
  boolean fetchesConfig() {
    return fetches.get() > 0;
  }

  /** Requests the configuration of a host. */
  void config(HostPort to, HeartbeatRequest request) {
    fetches.incrementAndGet();
    heartbeat(
        to,
        request,
        CONFIG_MILLIS,
        new HeartbeatListener() {
          @Override
          public void answered(HeartbeatReply reply) {
            events.accept(new Event.ConfigReceived(reply));
            fetches.decrementAndGet();
          }

          @Override
          public void failed(String reason) {
            // no retry: its next heartbeat triggers another request
            fetches.decrementAndGet();
          }
        });
  }

  /** Handles the outcome of one heartbeat. */
  interface HeartbeatListener {
    void answered(HeartbeatReply reply);

    void failed(String reason);
  }

  void heartbeat(
      HostPort to, HeartbeatRequest request, long timeoutMillis, HeartbeatListener listener) {
    peers.callUrgently(
        to,
        BsonDocuments.bytes(request.toBson()),
        timeoutMillis,
        new Peers.ReplyListener() {
          @Override
          public void replied(Doc reply) {
            if (!isOk(reply)) {
              listener.failed(problem(reply));
              return;
            }
            HeartbeatReply parsed;
            try {
              parsed = HeartbeatReply.parse(BsonDocuments.tree(reply));
            } catch (MessageException malformed) {
              listener.failed(malformed.getMessage());
              return;
            }
            if (isOfSameSet(request, parsed)) {
              reported.reported(to, parsed.featureLevel());
            }
            listener.answered(parsed.forFeatureLevel(known));
          }

          @Override
          public void failed(String reason) {
            listener.failed(reason);
          }
        });
  }

  /** The process at that address may belong to another set. */
  private static boolean isOfSameSet(HeartbeatRequest request, HeartbeatReply reply) {
    boolean sameId =
        request.setId().isEmpty()
            || reply.setId().isEmpty()
            || request.setId().equals(reply.setId());
    return sameId && request.setName().equals(reply.setName());
  }

  private static DocWriter of(HostPort host) {
    return new DocWriter().put("host", host.toString());
  }

  void vote(HostPort to, Effect.AskVote effect) {
    VoteRequest request = effect.question().request();
    log.debug(
        NodeLog.Component.ELECTION,
        LOG_ASKS,
        "Requesting a vote",
        () -> of(to).put("term", request.term()).put("dryRun", request.dryRun()));
    peers.callUrgently(
        to,
        BsonDocuments.bytes(effect.question().toBson()),
        effect.timeoutMillis(),
        Peers.ReplyListener.of(
            reply -> events.accept(voteEvent(effect, reply)),
            reason -> {
              log.debug(
                  NodeLog.Component.ELECTION,
                  LOG_NO_VOTE,
                  "A vote request failed",
                  () -> of(to).put("reason", reason));
              events.accept(new Event.VoteFailed(effect.memberId(), effect.round()));
            }));
  }

  private static Event voteEvent(Effect.AskVote effect, Doc reply) {
    if (isOk(reply)) {
      try {
        VoteReply parsed = VoteReply.parse(BsonDocuments.tree(reply));
        return new Event.VoteAnswered(effect.memberId(), effect.round(), parsed);
      } catch (MessageException malformed) {
        return new Event.VoteFailed(effect.memberId(), effect.round());
      }
    }
    return new Event.VoteFailed(effect.memberId(), effect.round());
  }

  void probe(HostPort to, Effect.Probe effect) {
    peers.probe(
        to,
        effect.timeoutMillis(),
        probe -> {
          log.debug(
              NodeLog.Component.ELECTION,
              LOG_PROBED,
              "Probed whether a member's process is running",
              () -> of(to).put("connection", probe.toString()));
          events.accept(new Event.ProbeAnswered(effect.token(), probe == Peers.Probe.REFUSED));
        });
  }

  /** Asks a member to run for election at once; there is no need to wait for the answer. */
  void stepUp(HostPort to, int memberId) {
    Doc command = new DocWriter().put("replSetStepUp", 1).put("skipDryRun", true).build();
    peers.callUrgently(
        to,
        command,
        STEP_UP_MILLIS,
        Peers.ReplyListener.of(
            reply -> {
              if (!isOk(reply)) {
                events.accept(new Event.StepUpRefused(memberId));
              }
            },
            reason -> events.accept(new Event.StepUpRefused(memberId))));
  }

  /** Sends {@code hello} to test the connection. */
  void hello(HostPort to, long timeoutMillis, AdminReply answer) {
    peers.call(
        to,
        new DocWriter().put("hello", 1).build(),
        timeoutMillis,
        Peers.ReplyListener.of(
            reply -> {
              // any answer shows that it is reachable
              answer.done("");
            },
            reason ->
                answer.refused(
                    new TapdbException(
                        ErrorCode.HOST_UNREACHABLE, to + " cannot be reached: " + reason))));
  }

  static boolean isOk(Doc reply) {
    Value ok = reply.get("ok");
    return ok.isNumber() && Numbers.toDouble(ok) == 1;
  }

  static String problem(Doc reply) {
    Value message = reply.get("errmsg");
    return message.isString() ? message.string() : "it answered with an error";
  }
}
