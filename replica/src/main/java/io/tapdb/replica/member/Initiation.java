// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.election.config.ConfigRefusal;
import io.tapdb.election.config.ConfigRules;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.InitiateRules;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.MemberOptions;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.HeartbeatReply;
import io.tapdb.election.message.HeartbeatRequest;
import io.tapdb.replica.port.AdminReply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Initiates a set: checks its first configuration and asks every other member whether it is
 * reachable, empty, and not in a set yet.
 *
 * <p>Confined to the member's executor.
 */
final class Initiation {
  private static final long ANSWER_MILLIS = 10_000;

  private final ElectionMessages outbox;
  private final Executor loop;
  private final SetConfig config;
  private final AdminReply answer;
  private final Consumer<SetConfig> ready;
  private final LevelGuard guard;
  private int missing;
  private boolean ended;

  /**
   * Creates an initiation.
   *
   * @param guard checks that the other members support the required feature levels
   * @param answer called if the initiation is refused
   * @param ready receives the configuration that every member accepted
   */
  Initiation(
      ElectionMessages outbox,
      Executor loop,
      SetConfig config,
      LevelGuard guard,
      AdminReply answer,
      Consumer<SetConfig> ready) {
    this.guard = guard;
    this.outbox = outbox;
    this.loop = loop;
    this.config = config;
    this.answer = answer;
    this.ready = ready;
  }

  /** The configuration of a set with this node as its only member. */
  static SetConfig ofOne(String setName, String hostAndPort) {
    HostPort self =
        HostPort.parse(hostAndPort)
            .orElseThrow(
                () ->
                    new TapdbException(
                        ErrorCode.INVALID_REPLICA_SET_CONFIG,
                        "this node's address '"
                            + hostAndPort
                            + "' is invalid; give a configuration with members[0].host"));
    return SetConfig.of(setName, List.of(Member.of(0, self, MemberOptions.ORDINARY)));
  }

  /** Checks the configuration, in which this node has been found. */
  void begin(
      ConfigRules rules,
      String setName,
      SelfDiscovery search,
      HeartbeatRequest question,
      NotFoundHint hint) {
    Optional<ConfigRefusal> refusal =
        new InitiateRules(rules, setName, search::isOwn).check(config);
    if (refusal.isPresent()) {
      refuse(refusal.get(), hint);
      return;
    }
    List<HostPort> others =
        config.members().stream().map(Member::host).filter(host -> !search.isOwn(host)).toList();
    missing = others.size();
    if (missing == 0) {
      ready.accept(config);
    }
    others.forEach(host -> ask(host, question));
  }

  private void ask(HostPort host, HeartbeatRequest question) {
    outbox.heartbeat(
        host,
        question,
        ANSWER_MILLIS,
        new ElectionMessages.HeartbeatListener() {
          @Override
          public void answered(HeartbeatReply reply) {
            loop.execute(() -> received(host, reply));
          }

          @Override
          public void failed(String reason) {
            loop.execute(
                () ->
                    refuse(
                        new TapdbException(
                            ErrorCode.NODE_NOT_FOUND,
                            "members: "
                                + host
                                + " cannot be added, its heartbeat failed: "
                                + reason
                                + "; a node must run there and listen on that address (--bind_ip)")));
          }
        });
  }

  private void received(HostPort host, HeartbeatReply reply) {
    Optional<TapdbException> tooOld = guard.checkInitialMember(config, host);
    if (tooOld.isPresent()) {
      refuse(tooOld.get());
    } else if (!reply.config().equals(ConfigVersion.NONE)) {
      refuse(
          new TapdbException(
              ErrorCode.ALREADY_INITIALIZED,
              "members: " + host + " is in a set already; a node belongs to one set only"));
    } else if (reply.log().isPresent()
        && !reply.log().get().written().opTime().equals(io.tapdb.oplog.OpTime.NULL)) {
      refuse(
          new TapdbException(
              ErrorCode.INVALID_REPLICA_SET_CONFIG,
              "members: "
                  + host
                  + " has data already, which would be lost; initiate the set there, or start it"
                  + " on an empty directory"));
    } else if (--missing == 0 && !ended) {
      ended = true;
      ready.accept(config);
    }
  }

  private void refuse(ConfigRefusal refusal, NotFoundHint hint) {
    TapdbException why = Refusals.of(refusal);
    if (refusal.kind() == ConfigRefusal.Kind.NODE_NOT_FOUND) {
      ended = true;
      hint.refuse(answer, why, config);
    } else {
      refuse(why);
    }
  }

  private void refuse(TapdbException why) {
    if (!ended) {
      ended = true;
      answer.refused(why);
    }
  }
}
