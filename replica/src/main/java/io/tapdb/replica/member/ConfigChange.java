// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.election.config.ConfigCommitment;
import io.tapdb.election.config.ConfigRefusal;
import io.tapdb.election.config.NextConfig;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.config.SetSettings;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.SetView;
import java.util.Optional;
import java.util.function.Consumer;
import org.bson.types.ObjectId;

/**
 * A change of configuration that a user requested, from the checks until a majority has installed
 * the new configuration; one at a time.
 *
 * <p>Confined to the member's executor.
 */
final class ConfigChange {
  private static final long TIMEOUT_MILLIS = 5000;
  private static final long RETRY_MILLIS = 20;

  private final Member member;
  private final MemberSetup setup;
  private final NodePorts ports;
  private final ElectionMessages outbox;
  private final LevelGuard guard;
  private Waiting waiting;
  private boolean busy;
  private OpTime committedBefore = OpTime.NULL;

  /**
   * A request for a change.
   *
   * @param timeoutNanos deadline for the current configuration to be committed
   */
  private record Wanted(
      SetConfig config, boolean force, long maxTimeMillis, long timeoutNanos, AdminReply answer) {}

  /** A request that waits for a majority to install the new configuration. */
  private record Waiting(AdminReply answer, long term, long deadlineNanos) {}

  ConfigChange(
      Member member,
      MemberSetup setup,
      NodePorts ports,
      ElectionMessages outbox,
      LevelGuard guard) {
    this.guard = guard;
    this.member = member;
    this.setup = setup;
    this.ports = ports;
    this.outbox = outbox;
  }

  boolean isBusy() {
    return busy;
  }

  /** Initiates a set with this node. */
  void initiate(SetConfig given, AdminReply answer) {
    if (busy) {
      answer.refused(Member.busy());
      return;
    }
    if (member.config().exists()) {
      answer.refused(inSetAlready());
      return;
    }
    SetConfig config;
    try {
      config =
          given == null
              ? Initiation.ofOne(setup.setName(), ports.process().addressForNewSet())
              : given;
    } catch (TapdbException noAddress) {
      answer.refused(noAddress);
      return;
    }
    busy = true;
    AdminReply last = ending(answer);
    Initiation initiation =
        new Initiation(outbox, member::execute, config, guard, last, ready -> begin(ready, last));
    member
        .search()
        .find(
            config,
            place ->
                initiation.begin(
                    member.configRules(),
                    setup.setName(),
                    member.search(),
                    member.core().beginFounding(),
                    hint()));
  }

  /** Initiates a set without asking its members, since a survey has found them all free. */
  void found(SetConfig config, AdminReply answer) {
    busy = true;
    AdminReply last = ending(answer);
    member
        .search()
        .findOnce(
            config,
            place -> {
              if (place < 0) {
                last.refused(
                    new TapdbException(ErrorCode.NODE_NOT_FOUND, "this node cannot reach itself"));
              } else {
                begin(config, last);
              }
            });
  }

  private NotFoundHint hint() {
    return new NotFoundHint(ports.process(), ports.workers());
  }

  private static TapdbException inSetAlready() {
    return new TapdbException(ErrorCode.ALREADY_INITIALIZED, "already initialized");
  }

  /** Wraps an answer so that it also ends the change; called on any thread. */
  private AdminReply ending(AdminReply answer) {
    return AdminReply.of(
        note -> {
          member.execute(() -> busy = false);
          answer.done(note);
        },
        why -> {
          member.execute(() -> busy = false);
          answer.refused(why);
        });
  }

  /**
   * The oplog entry comes first: a member with a configuration always has the entry that initiated
   * its set.
   */
  private void begin(SetConfig agreed, AdminReply answer) {
    if (member.config().exists()) {
      // another member added this one to its set while the other members were being asked
      answer.refused(inSetAlready());
      return;
    }
    SetSettings settings = agreed.settings();
    SetConfig known =
        settings.replicaSetId().isPresent()
            ? agreed
            : agreed.withSettings(settings.withReplicaSetId(newId()));
    SetConfig config = NextConfig.initiated(known);
    member
        .data()
        .begin(
            guard.commonLevel(
                config.members().stream()
                    .map(each -> each.host())
                    .filter(host -> !member.search().isOwn(host))),
            () ->
                member.execute(
                    () ->
                        member
                            .search()
                            .find(
                                config,
                                place -> {
                                  member.config().install(config, place);
                                  answer.done("");
                                })));
  }

  private ObjectId newId() {
    return new ObjectId((int) (ports.clock().millis() / 1000), ports.random().nextInt(0x1000000));
  }

  /** Changes the configuration. */
  void reconfigure(SetConfig proposed, boolean force, long maxTimeMillis, AdminReply answer) {
    if (busy) {
      answer.refused(Member.busy());
      return;
    }
    busy = true;
    long timeout = Math.min(maxTimeMillis == 0 ? TIMEOUT_MILLIS : maxTimeMillis, TIMEOUT_MILLIS);
    Wanted wanted =
        new Wanted(
            proposed,
            force,
            maxTimeMillis,
            ports.clock().nanos() + timeout * 1_000_000,
            ending(answer));
    attempt(wanted);
  }

  /** The current configuration may have to be committed first, which takes a heartbeat or two. */
  private void attempt(Wanted wanted) {
    SetView view = member.view();
    TapdbException unfit = unfit(view, wanted.force());
    if (unfit != null) {
      wanted.answer().refused(unfit);
      return;
    }
    Reconfiguration change =
        new Reconfiguration(
            member.configRules(), wanted.force(), setup.writeConcernChosen().getAsBoolean());
    Optional<ConfigRefusal> refusal = change.check(view.core(), wanted.config(), needed(view));
    if (refusal.isEmpty()) {
      make(change, wanted, view);
    } else if (refusal.get().kind() == ConfigRefusal.Kind.NOT_COMMITTED
        && ports.clock().nanos() < wanted.timeoutNanos()) {
      ports.workers().reserve().schedule(RETRY_MILLIS, () -> member.execute(() -> attempt(wanted)));
    } else {
      Member.refuse(wanted.answer(), refusal);
    }
  }

  /**
   * The entry that must be committed under the current configuration before it can be replaced: the
   * commit point when it was installed or the first entry of the term, whichever is later.
   */
  private OpTime needed(SetView view) {
    long first = view.core().role().electionTime();
    OpTime firstOwn = first == 0 ? OpTime.NULL : new OpTime(first, view.term());
    return firstOwn.isAfter(committedBefore) ? firstOwn : committedBefore;
  }

  private boolean leadsStill(long term) {
    return member.view().isWritable() && member.view().term() == term;
  }

  /** Called before the current configuration is replaced. */
  void beforeReplace() {
    committedBefore = member.committed();
  }

  /**
   * Whether enough members have installed the current configuration and what was committed before
   * it.
   */
  boolean canReplaceConfig(SetConfig present, SetView view) {
    return ConfigCommitment.check(present, Reconfiguration.holdings(view.core()), needed(view))
        .isEmpty();
  }

  private void make(Reconfiguration change, Wanted wanted, SetView view) {
    AdminReply last = wanted.answer();
    SetConfig next = change.next(view.core(), wanted.config(), ports.random());
    member
        .search()
        .find(
            next,
            place -> {
              TapdbException misplaced = misplaced(next, place, view, wanted.force());
              if (place < 0) {
                hint().refuse(last, misplaced, next);
                return;
              }
              if (misplaced != null) {
                last.refused(misplaced);
                return;
              }
              checkMembers(
                  view.config().orElseThrow(),
                  next,
                  place,
                  unfit ->
                      unfit.ifPresentOrElse(
                          last::refused, () -> install(next, place, wanted, view)));
            });
  }

  private void checkMembers(
      SetConfig present, SetConfig next, int place, Consumer<Optional<TapdbException>> verdict) {
    Consumer<Optional<TapdbException>> then =
        foreign -> {
          if (foreign.isPresent()) {
            verdict.accept(foreign);
          } else {
            guard.check(present, next, place, verdict);
          }
        };
    new NewHosts(outbox, member::execute, present, then).check(next);
  }

  /** Installs a configuration, unless something changed since it was checked. */
  private void install(SetConfig next, int place, Wanted wanted, SetView view) {
    AdminReply last = wanted.answer();
    long maxTimeMillis = wanted.maxTimeMillis();
    if (!isPresent(view.config())) {
      // the current configuration is not the one that the check was made against
      attempt(wanted);
      return;
    }
    if (!wanted.force() && !leadsStill(view.term())) {
      last.refused(
          new TapdbException(
              ErrorCode.PRIMARY_STEPPED_DOWN,
              "the configuration was not changed: this member is no longer primary"));
      return;
    }
    member.config().install(next, place);
    long deadline =
        maxTimeMillis == 0 ? Long.MAX_VALUE : ports.clock().nanos() + maxTimeMillis * 1_000_000;
    waiting = new Waiting(last, member.view().term(), deadline);
    if (wanted.force()) {
      finish(waitingAnswer -> waitingAnswer.done(""));
    } else {
      look(member.view());
      lookAgainAfter(maxTimeMillis);
    }
  }

  /** Why this node cannot have that place in the configuration, or null. */
  private static TapdbException misplaced(SetConfig next, int place, SetView view, boolean force) {
    if (place < 0) {
      return new TapdbException(
          ErrorCode.NODE_NOT_FOUND,
          "members: this node is not listed; ask another member to remove it");
    }
    int before = view.core().selfId();
    int after = next.members().get(place).id();
    // otherwise another machine with the same id would count as this member and could vote at once
    return force || before == after
        ? null
        : new TapdbException(
            ErrorCode.NEW_REPLICA_SET_CONFIGURATION_INCOMPATIBLE,
            "members["
                + place
                + "]._id: this node cannot change its _id from "
                + before
                + " to "
                + after);
  }

  private boolean isPresent(Optional<SetConfig> known) {
    return member.view().config().map(SetConfig::version).equals(known.map(SetConfig::version));
  }

  private void lookAgainAfter(long maxTimeMillis) {
    if (maxTimeMillis > 0) {
      ports
          .workers()
          .reserve()
          .schedule(maxTimeMillis + 1, () -> member.execute(() -> look(member.view())));
    }
  }

  private TapdbException unfit(SetView view, boolean force) {
    if (view.config().isEmpty()) {
      return Refusals.notInitiated(member);
    }
    if (force) {
      return view.self().isPresent() && view.self().get().isArbiter()
          ? new TapdbException(
              ErrorCode.INVALID_REPLICA_SET_CONFIG,
              "an arbiter cannot force a configuration; ask a member that holds data")
          : null;
    }
    return view.isWritable()
        ? null
        : new TapdbException(
            ErrorCode.NOT_WRITABLE_PRIMARY,
            "replSetReconfig should only be run on a writable PRIMARY. Current state "
                + view.state().name());
  }

  /** Ends the wait if its time limit has passed. */
  void look(SetView view) {
    if (waiting == null) {
      return;
    }
    if (!view.isWritable() || view.term() != waiting.term()) {
      finish(
          answer ->
              answer.refused(
                  new TapdbException(
                      ErrorCode.PRIMARY_STEPPED_DOWN,
                      "the configuration is installed here, but this member is no longer"
                          + " primary and cannot tell whether a majority has installed it")));
    } else if (Reconfiguration.isHeld(view.core())) {
      finish(answer -> answer.done(""));
    } else if (ports.clock().nanos() >= waiting.deadlineNanos()) {
      finish(
          answer ->
              answer.refused(
                  new TapdbException(
                      ErrorCode.MAX_TIME_MS_EXPIRED,
                      "the configuration is installed here, but was not on a majority of members"
                          + " within maxTimeMS")));
    }
  }

  private void finish(Consumer<AdminReply> end) {
    AdminReply answer = waiting.answer();
    waiting = null;
    end.accept(answer);
  }
}
