// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.core.Event;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.view.CoreView;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.DamageState;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.fitness.FileHealth;
import io.tapdb.replica.fitness.Fitness;
import io.tapdb.replica.fitness.FitnessReport;
import io.tapdb.replica.fitness.HealingState;
import io.tapdb.replica.fitness.Repair;
import io.tapdb.replica.fitness.ResyncSource;
import io.tapdb.replica.fitness.Role;
import io.tapdb.replica.fitness.Situation;
import io.tapdb.replica.fitness.Situation.LogState;
import io.tapdb.replica.fitness.Verdict;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.SetView;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Gathers what {@link Fitness} needs to know about a damaged member, and carries out its verdicts.
 * Confined to one executor, except for {@link #fileHealth}.
 */
final class Healing {
  private static final int LOG_STATE = 7310931;
  private static final int LOG_HEALED = 7310932;
  private static final long ANSWER_MILLIS = 2000;
  private static final long PAUSE_NANOS = 400_000_000;
  private static final long RETRY_STEP_NANOS = 200_000_000;
  private static final int MAX_RETRY_STEPS = 300;

  /** Answers that this process has slept on say nothing about the present. */
  private static final long FRESH_NANOS = 3_000_000_000L;

  /** How long a member that has started damaged looks for a source before it serves what it has. */
  private static final long SEARCH_NANOS = 10_000_000_000L;

  /** How long a reader that has met damaged entries is expected to come back for them. */
  private static final long READER_NANOS = 600_000_000_000L;

  /**
   * How long a primary that read errors keep from writing waits before it offers its role to
   * another member.
   */
  private static final long STALL_MILLIS = 10_000;

  /** Does what has been decided. */
  interface Owner {
    /** Whether a rollback or a copy is in progress. */
    boolean isBusy();

    /** Takes this member out of service, or back. */
    void standAside(boolean aside);

    /** Begins the repair, unless this member still leads. */
    void copy(Repair repair);

    /** Ends the copy in progress, so that this member goes on with its old data. */
    void interruptCopy(String why);
  }

  private final PlaneContext context;
  private final Owner owner;
  private final NodeData data;
  private final DamageState damageState;
  private final HealingBudget budget;
  private final Resync resync;
  private final Set<HostPort> failed = new HashSet<>();
  private final long startNanos;
  private boolean asking;

  /** The repair in progress, or null. */
  private Repair begun;

  private int failures;
  private long nextSurveyNanos;
  private long nextCopyNanos;

  Healing(PlaneContext context, Owner owner) {
    this.context = context;
    this.owner = owner;
    this.data = context.data();
    this.damageState = data.damageState();
    this.budget = new HealingBudget(context.setup().ports());
    this.resync = new Resync(context);
    this.startNanos = context.nowNanos();
    this.nextSurveyNanos = startNanos;
    this.nextCopyNanos = startNanos;
    damageState.verdict(damageState.isOpenedInPart() ? Verdict.UNDECIDED : Verdict.FIT);
  }

  /** The state of the files now. */
  FileHealth fileHealth() {
    List<Damage> suspects = damageState.isStuck() ? data.damage().suspects() : List.of();
    boolean isStalled =
        !suspects.isEmpty()
            && context.clock().millis() - suspects.getFirst().atMillis() > STALL_MILLIS;
    // closed data can neither take writes nor send a successor the entries that it lacks
    Verdict verdict = data.isWaitingForRoom() ? Verdict.UNDECIDED : damageState.verdict();
    return new FileHealth(
        verdict,
        damageState.isStuck(),
        isStalled,
        data.lacksDiskSpace(),
        damageState.durabilityFloor());
  }

  /** Takes an operator's request for a copy. */
  void resync(ResyncSource source, AdminReply answer) {
    resync.ask(source, owner.isBusy(), answer);
    look();
  }

  /** Decides again if that is due; called often. */
  void look() {
    if (asking || isInDoubt() || (owner.isBusy() && !isInterruptible())) {
      return;
    }
    resync.giveUpIfLate();
    SetView set = context.view();
    if (!isDamaged() && isInterruptible()) {
      owner.interruptCopy("the files of this member have turned out to be intact");
    } else if (!isDamaged() && !resync.isAsked()) {
      obey(Verdict.FIT);
      forgetAttempts();
    } else if (set != null && set.self().isPresent() && context.nowNanos() - nextSurveyNanos >= 0) {
      if (resync.isAsked()) {
        damageState.verdict(damageState.verdict().announced());
      }
      var unused = data.use(() -> survey(set));
    }
  }

  /** Gives back the room that failed or interrupted copies have taken. */
  private void forgetAttempts() {
    if (failures > 0) {
      failures = 0;
      failed.clear();
      context.setup().initialSync().dropUnfinished();
    }
  }

  /** Whether a read error that may pass has stopped the data, and not the damage that is known. */
  private boolean isInDoubt() {
    return damageState.isFrozen()
        && !resync.isAsked()
        && !damageState.isLost()
        && !data.damage().has(Damage.Kind.STORE)
        && (!data.damage().suspects().isEmpty() || data.pendingReopen().isDue());
  }

  /** The reasons for a copy may end while it is made. */
  private boolean isInterruptible() {
    return begun != null && !resync.isAsked();
  }

  private boolean isDamaged() {
    return data.damage().has(Damage.Kind.STORE)
        || data.damage().has(Damage.Kind.OPLOG)
        || data.damage().has(Damage.Kind.LOCAL_STORE);
  }

  private void survey(SetView set) {
    CoreView view = set.core();
    Situation.Own own = own(view);
    if (!resync.isAsked()
        && Fitness.isAboutEntriesOnly(own)
        && own.log().state() == LogState.DAMAGED_BEHIND_STORE
        && damageState.verdict().healing().step() == HealingState.Step.NOT_NEEDED) {
      // this lasts until the oplog drops the file, and no answer would change it
      decide(situation(view, own, List.of()));
      return;
    }
    long asked = context.nowNanos();
    Oplog log = data.oplog();
    asking = true;
    Consumer<List<MemberPoll.Answer>> answered =
        answers -> {
          asking = false;
          if (context.nowNanos() - asked < FRESH_NANOS && log.equals(data.oplog())) {
            decide(situation(view, own, answers));
          }
        };
    MemberPoll.ask(
        context.peers(),
        set,
        OplogQuery.survey(List.of(own.log().last(), own.report().store().at())),
        ANSWER_MILLIS,
        answers -> context.replicationExecutor().execute(() -> answered.accept(answers)));
  }

  private Situation.Own own(CoreView view) {
    long now = context.nowNanos();
    FitnessReport report = FitnessReports.of(data, view, Role.FULL, now);
    Oplog log = data.oplog();
    OpTime last = log.last();
    // nobody reaches the end of a busy primary before it has stepped down
    boolean leads = context.state() == MemberState.PRIMARY;
    OpTime needed = leads ? context.progress().committed().opTime() : last;
    return new Situation.Own(
        report,
        new Situation.OwnLog(logState(report), log.first(), last, needed),
        data.damage().has(Damage.Kind.LOCAL_STORE),
        damageState.verdict().isAside(),
        damageState.isOpenedInPart() && now - startNanos < SEARCH_NANOS,
        damageState.readerFailedNanos().stream().anyMatch(at -> now - at < READER_NANOS));
  }

  private LogState logState(FitnessReport report) {
    if (damageState.lost().contains(Damage.Kind.OPLOG)) {
      return LogState.LOST;
    }
    if (report.log().isDamaged()) {
      return LogState.DAMAGED;
    }
    return data.damage().has(Damage.Kind.OPLOG) ? LogState.DAMAGED_BEHIND_STORE : LogState.INTACT;
  }

  private Situation situation(CoreView view, Situation.Own own, List<MemberPoll.Answer> answers) {
    long room = context.setup().ports().stores().roomForCopy();
    long reserve = data.oplog().space().settings().reserveBytes();
    Situation.Limits limits =
        new Situation.Limits(
            context.parameters().maxHealingsPerDay.get(),
            budget.spent(),
            Math.max(0, room - reserve),
            data.logShortfallBytes());
    List<Situation.Peer> peers =
        answers.stream()
            .filter(each -> each.reply() != null)
            .map(each -> peer(view, each))
            .toList();
    return new Situation(view, own, limits, peers);
  }

  private Situation.Peer peer(CoreView view, MemberPoll.Answer answer) {
    HostPort host = HostPort.parse(answer.host()).orElseThrow();
    Member member = view.config().flatMap(config -> config.byHost(host)).orElseThrow();
    OplogQuery.Answer log = OplogQuery.Answer.read(answer.reply());
    return new Situation.Peer(
        member,
        FitnessReports.read(answer.reply(), view.member(member.id()).orElseThrow().state()),
        log.first(),
        log.last(),
        log.had(),
        failed.contains(host));
  }

  private void decide(Situation now) {
    nextSurveyNanos = context.nowNanos() + PAUSE_NANOS;
    if (owner.isBusy()) {
      if (isInterruptible() && isDamaged()) {
        Fitness.objection(now, Fitness.ofDamaged(now), begun).ifPresent(owner::interruptCopy);
      }
      return;
    }
    if (resync.isAsked() && !now.own().report().announced()) {
      // the request has come while the others were asked
      nextSurveyNanos = context.nowNanos();
      return;
    }
    Verdict verdict =
        resync
            .repair(now)
            .map(Fitness::ofPermitted)
            .orElseGet(() -> isDamaged() ? Fitness.ofDamaged(now) : Verdict.FIT);
    obey(verdict);
    if (!resync.isAsked() && Fitness.isAboutEntriesOnly(now.own())) {
      forgetAttempts();
    }
    // the answers to a primary say nothing about its last entries
    if (verdict.repair().isPresent() && !now.leads() && context.nowNanos() - nextCopyNanos >= 0) {
      owner.copy(verdict.repair().get());
    } else if (verdict.announces() && !now.own().report().announced()) {
      nextSurveyNanos = context.nowNanos();
      context.replicationExecutor().execute(this::look);
    }
  }

  private void obey(Verdict next) {
    Verdict before = damageState.verdict();
    damageState.verdict(next);
    if (next.isAside() != before.isAside()) {
      owner.standAside(next.isAside());
    }
    if (next.duty() != before.duty()) {
      context.report(new Event.Tick());
    }
    HealingState healing = next.healing();
    if (healing.step() != before.healing().step()
        && healing.step() != HealingState.Step.NONE
        && isDamaged()) {
      DocWriter facts = new DocWriter().put("healing", healing.step().toString());
      next.repair().ifPresent(found -> facts.put("syncSource", found.source().host().toString()));
      context
          .nodeLog()
          .warn(
              NodeLog.Component.INITSYNC,
              LOG_STATE,
              "This member is damaged",
              facts.put("next", healing.explanation()));
    }
  }

  /** A repair has begun. */
  void begun(Repair repair) {
    begun = repair;
  }

  /** A repair has ended. Attempts that fail follow each other more and more slowly. */
  void ended(Repair repair, boolean isInPlace) {
    HostPort source = repair.source().host();
    begun = null;
    nextSurveyNanos = context.nowNanos();
    if (!isInPlace) {
      if (!failed.add(source)) {
        failed.retainAll(Set.of(source));
      }
      failures = Math.min(failures + 1, MAX_RETRY_STEPS);
      nextCopyNanos = context.nowNanos() + failures * RETRY_STEP_NANOS;
      return;
    }
    failed.clear();
    failures = 0;
    obey(Verdict.FIT);
    if (resync.isAsked()) {
      resync.done(source);
      return;
    }
    budget.spend();
    damageState.healings().incrementAndGet();
    context
        .nodeLog()
        .info(
            NodeLog.Component.INITSYNC,
            LOG_HEALED,
            "Replaced the damaged data by a copy",
            new DocWriter()
                .put("syncSource", source.toString())
                .put("keptStore", !repair.replacesStore())
                .put("healingsInADay", budget.spent()));
  }
}
