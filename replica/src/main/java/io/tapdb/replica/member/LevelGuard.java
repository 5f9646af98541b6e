// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.election.config.ConfigLevel;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.HeartbeatReply;
import io.tapdb.election.message.HeartbeatRequest;
import io.tapdb.replica.level.ReportedLevels;
import io.tapdb.replica.level.RequiredLevels;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.SetView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bson.types.ObjectId;

/**
 * Ensures that the members of a set can read each other's data: a set accepts no member that does
 * not support the feature level of its data and configuration, and the level is not raised beyond
 * what every member supports.
 *
 * <p>Confined to the member's executor, so that no member is added between a check and what follows
 * from it.
 */
final class LevelGuard {
  private static final long ANSWER_MILLIS = 5000;

  private final ElectionMessages outbox;
  private final ReportedLevels reported;
  private final Executor loop;
  private final MemberSetup setup;

  LevelGuard(ElectionMessages outbox, ReportedLevels reported, Executor loop, MemberSetup setup) {
    this.outbox = outbox;
    this.reported = reported;
    this.loop = loop;
    this.setup = setup;
  }

  private RequiredLevels held() {
    return setup.levels();
  }

  /** Why a host that has just answered cannot be among the first members of a set. */
  Optional<TapdbException> checkInitialMember(SetConfig config, HostPort host) {
    int needed = Math.max(held().data(), ConfigLevel.of(config));
    return needed > 0 && reported.of(host) < needed
        ? Optional.of(unfit(host, needed))
        : Optional.empty();
  }

  /**
   * Checks that all members of the next configuration support it and that new members support the
   * data; asks members whose level is unknown. Existing members are only checked if the
   * configuration requires a higher level than before: a set must be able to change while a member
   * is down.
   *
   * @param place this member's place in the configuration
   * @param verdict receives the reason for a refusal
   */
  void check(
      SetConfig present, SetConfig next, int place, Consumer<Optional<TapdbException>> verdict) {
    for (Member each : next.members()) {
      if (present.byHost(each.host()).isEmpty()) {
        // forget the reported level: another process may be running there now
        reported.forget(each.host());
      }
    }
    new Look(present, next, next.members().get(place), verdict).go();
  }

  /** One check, which completes when all members that were asked have answered or failed. */
  private final class Look {
    private final SetConfig present;
    private final SetConfig next;
    private final Member self;
    private final Consumer<Optional<TapdbException>> verdict;
    private final Set<HostPort> asked = new HashSet<>();
    private int awaited;

    Look(
        SetConfig present,
        SetConfig next,
        Member self,
        Consumer<Optional<TapdbException>> verdict) {
      this.present = present;
      this.next = next;
      this.self = self;
      this.verdict = verdict;
    }

    void go() {
      List<HostPort> unheard = new ArrayList<>();
      for (Member each : next.members()) {
        HostPort host = each.host();
        int needed = each.equals(self) ? 0 : needed(host);
        if (needed == 0 || reported.of(host) >= needed) {
          continue;
        }
        if (reported.of(host) == ReportedLevels.UNKNOWN_LEVEL && asked.add(host)) {
          unheard.add(host);
        } else if (reported.of(host) != ReportedLevels.UNKNOWN_LEVEL || ConfigLevel.of(next) > 0) {
          verdict.accept(Optional.of(unfit(host, needed)));
          return;
        }
        // a member that is down gets no data if it turns out to be too old
      }
      if (unheard.isEmpty()) {
        verdict.accept(Optional.empty());
      } else {
        awaited = unheard.size();
        unheard.forEach(this::ask);
      }
    }

    private void received() {
      awaited--;
      if (awaited == 0) {
        go();
      }
    }

    private int needed(HostPort host) {
      int ofConfig = ConfigLevel.of(next);
      if (present.byHost(host).isEmpty()) {
        return Math.max(ofConfig, held().data());
      }
      return ofConfig > ConfigLevel.of(present) ? ofConfig : 0;
    }

    private void ask(HostPort host) {
      Runnable goOn = () -> loop.execute(this::received);
      outbox.heartbeat(
          host,
          question(present),
          ANSWER_MILLIS,
          new ElectionMessages.HeartbeatListener() {
            @Override
            public void answered(HeartbeatReply reply) {
              goOn.run();
            }

            @Override
            public void failed(String reason) {
              goOn.run();
            }
          });
    }
  }

  /**
   * A heartbeat without a configuration version: the receiver would fetch a newer configuration.
   */
  static HeartbeatRequest question(SetConfig present) {
    Optional<ObjectId> setId = present.settings().replicaSetId();
    return new HeartbeatRequest(
        present.name(), ConfigVersion.NONE, ConfigVersion.NO_TERM, -1, "", -1, setId);
  }

  private TapdbException unfit(HostPort host, int needed) {
    return new TapdbException(
        ErrorCode.INVALID_REPLICA_SET_CONFIG,
        "members: "
            + host
            + " cannot be a member of this set, which needs feature level "
            + needed
            + ": it "
            + reported.whyUnsupported(host, needed));
  }

  /** The highest level that this node and the other hosts are known to support. */
  int commonLevel(Stream<HostPort> others) {
    return others.mapToInt(reported::of).reduce(held().supported(), Math::min);
  }

  /** Allows the data to have that level from now on, if all members support it. */
  void claim(SetView view, int level, AdminReply answer) {
    if (!view.isWritable()) {
      answer.refused(new TapdbException(ErrorCode.NOT_WRITABLE_PRIMARY, "not primary"));
      return;
    }
    List<Member> members = view.config().map(SetConfig::members).orElse(List.of());
    for (Member each : members) {
      boolean self = each.id() == view.core().selfId();
      if (!self && reported.of(each.host()) < level) {
        answer.refused(
            new TapdbException(
                ErrorCode.NOT_IMPLEMENTED,
                each.host() + " " + reported.whyUnsupported(each.host(), level)));
        return;
      }
    }
    held().raiseData(level);
    answer.done("");
  }
}
