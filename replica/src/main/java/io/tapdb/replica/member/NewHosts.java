// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.HeartbeatReply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Asks the hosts that a configuration adds whether they belong to another set. Such a node would
 * keep a vote but never answer as a member. A host that does not answer is accepted, because it may
 * be started later.
 *
 * <p>Confined to the member's executor.
 */
final class NewHosts {
  private static final long ANSWER_MILLIS = 5000;

  private final ElectionMessages outbox;
  private final Executor loop;
  private final SetConfig present;
  private final Consumer<Optional<TapdbException>> verdict;
  private int awaited;
  private boolean ended;

  /**
   * Creates a check.
   *
   * @param verdict receives the reason for a refusal
   */
  NewHosts(
      ElectionMessages outbox,
      Executor loop,
      SetConfig present,
      Consumer<Optional<TapdbException>> verdict) {
    this.outbox = outbox;
    this.loop = loop;
    this.present = present;
    this.verdict = verdict;
  }

  void check(SetConfig next) {
    List<HostPort> added =
        next.members().stream()
            .map(Member::host)
            .filter(host -> present.byHost(host).isEmpty())
            .toList();
    awaited = added.size();
    if (awaited == 0) {
      end(Optional.empty());
    }
    added.forEach(this::ask);
  }

  private void ask(HostPort host) {
    outbox.heartbeat(
        host,
        LevelGuard.question(present),
        ANSWER_MILLIS,
        new ElectionMessages.HeartbeatListener() {
          @Override
          public void answered(HeartbeatReply reply) {
            loop.execute(() -> received(refusal(host, reply)));
          }

          @Override
          public void failed(String reason) {
            loop.execute(() -> received(Optional.empty()));
          }
        });
  }

  private Optional<TapdbException> refusal(HostPort host, HeartbeatReply reply) {
    boolean sameName = reply.setName().equals(present.name());
    boolean sameId =
        reply.setId().isEmpty() || reply.setId().equals(present.settings().replicaSetId());
    if (sameName && sameId) {
      return Optional.empty();
    }
    return Optional.of(
        new TapdbException(
            ErrorCode.NEW_REPLICA_SET_CONFIGURATION_INCOMPATIBLE,
            "members: "
                + host
                + " belongs to "
                + (sameName ? "another set of the same name" : "the set '" + reply.setName() + "'")
                + "; a node belongs to one set only: start it on an empty directory with --replSet "
                + present.name()));
  }

  private void received(Optional<TapdbException> refusal) {
    awaited--;
    if (refusal.isPresent() || awaited == 0) {
      end(refusal);
    }
  }

  private void end(Optional<TapdbException> refusal) {
    if (!ended) {
      ended = true;
      verdict.accept(refusal);
    }
  }
}
