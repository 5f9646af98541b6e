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
import io.tapdb.replica.data.Condition;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.DamageRecord;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.NodeLog;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Heals a damaged member: asks the others whether one of them is sound, and only then takes this
 * one out of service and has its data copied again. Confined to one executor, except for {@link
 * #fitness}.
 */
final class Healing {
  private static final int LOG_STATE = 7310931;
  private static final int LOG_HEALED = 7310932;
  private static final long ANSWER_MILLIS = 2000;
  private static final long PAUSE_NANOS = 200_000_000;
  private static final int MAX_PAUSES = 300;

  /** How long a member that has started damaged looks for a source before it serves what it has. */
  private static final long SEARCH_NANOS = 10_000_000_000L;

  /** Does what has been decided. */
  interface Owner {
    /** Whether a rollback or a copy is in progress. */
    boolean isBusy();

    /** Takes this member out of service, or back. */
    void standAside(boolean aside);

    /** Begins the copy, unless this member still leads. */
    void copy(HealingSurvey.Plan plan);
  }

  private final PlaneContext context;
  private final Owner owner;
  private final DamageRecord damage;
  private final Condition condition;
  private final PeerCalls calls;
  private final HealingBudget budget;
  private final Resync resync;
  private final Set<HostPort> failed = new HashSet<>();
  private volatile boolean aside;
  private volatile boolean hasSuccessor;
  private int awaited;
  private int failures;
  private long nextNanos;
  private OptionalLong withoutSourceSince = OptionalLong.empty();

  Healing(PlaneContext context, Owner owner) {
    this.context = context;
    this.owner = owner;
    this.damage = context.data().damage();
    this.condition = context.data().condition();
    this.calls = new PeerCalls(context.peers(), context.replicationExecutor());
    this.budget = new HealingBudget(context.setup().ports());
    this.resync = new Resync(context);
    this.nextNanos = context.nowNanos();
    this.aside = condition.isOpenedInPart();
  }

  /** What this member may do in elections now. A frozen primary is better than none. */
  Event.FitnessChanged fitness() {
    boolean staysFrozen = context.state() == MemberState.PRIMARY && !hasSuccessor;
    boolean canLead = !aside && (!condition.isStuck() || staysFrozen);
    OpTime promised = condition.promised();
    return canLead && promised.equals(OpTime.NULL)
        ? Event.FitnessChanged.FULL
        : new Event.FitnessChanged(promised, canLead);
  }

  /** Takes an operator's request for a copy. */
  void resync(ResyncSource source, AdminReply answer) {
    resync.ask(source, owner.isBusy(), answer);
    look();
  }

  /** Asks the others if that is due; called often. */
  void look() {
    if (awaited > 0 || owner.isBusy()) {
      return;
    }
    resync.giveUpIfLate();
    if (!isNeeded() && !resync.isAsked()) {
      hasSuccessor = false;
      standAside(false);
      condition.healing(Condition.Healing.NONE);
    } else if (context.self().isPresent() && context.nowNanos() - nextNanos >= 0) {
      ask(context.view().core(), own());
    }
  }

  private boolean isNeeded() {
    return damage.has(Damage.Kind.STORE)
        || damage.has(Damage.Kind.OPLOG)
        || damage.has(Damage.Kind.LOCAL_STORE);
  }

  private HealingSurvey.Own own() {
    Oplog log = context.data().oplog();
    HealingSurvey.Log state =
        damage.has(Damage.Kind.OPLOG) ? HealingSurvey.Log.DAMAGED : HealingSurvey.Log.SOUND;
    OpTime last = log.last();
    // nobody reaches the end of a busy primary before it has stepped down
    boolean leads = context.state() == MemberState.PRIMARY;
    return new HealingSurvey.Own(
        condition.lost().contains(Damage.Kind.OPLOG) ? HealingSurvey.Log.LOST : state,
        log.first(),
        last,
        leads ? context.progress().committed().opTime() : last,
        condition.isStuck());
  }

  private void ask(CoreView view, HealingSurvey.Own own) {
    List<HealingSurvey.Answer> answers = new ArrayList<>();
    Runnable answered =
        () -> {
          if (--awaited == 0) {
            decide(new HealingSurvey(view, own, answers));
          }
        };
    awaited = 1;
    for (Member other : view.config().orElseThrow().members()) {
      if (other.id() != view.selfId() && isReadable(view, other)) {
        awaited++;
        calls.ask(
            other.host(),
            OplogQuery.of(List.of(own.last())),
            ANSWER_MILLIS,
            reply -> {
              answers.add(
                  new HealingSurvey.Answer(
                      other, OplogQuery.Answer.read(reply), Soundness.read(reply)));
              answered.run();
            },
            failure -> answered.run());
      }
    }
    answered.run();
  }

  private static boolean isReadable(CoreView view, Member member) {
    return view.member(member.id())
        .filter(seen -> seen.isUp() && seen.state().isReadable())
        .isPresent();
  }

  private void decide(HealingSurvey survey) {
    if (owner.isBusy() || copiesForOperator(survey) || !isNeeded()) {
      return;
    }
    Optional<HealingSurvey.Plan> plan = survey.plan(failed);
    long allowed = context.parameters().maxHealingsPerDay.get();
    hasSuccessor = survey.hasSuccessor();
    boolean searches = isSearching(plan.isPresent()) && condition.isOpenedInPart();
    standAside(searches || (plan.isPresent() && (allowed > 0 || condition.isStuck())));
    context.report(new Event.Tick());
    Condition.Healing next = stateFor(plan, allowed);
    enter(next, plan);
    boolean waits = next != Condition.Healing.COPYING;
    nextNanos = context.nowNanos() + (waits ? 2 * PAUSE_NANOS : 0);
    // the answers to a primary say nothing about its last entries
    if (!waits && survey.view().role().phase() == CoreView.LeaderPhase.NONE) {
      owner.copy(plan.orElseThrow());
    }
  }

  /** Neither {@code maxHealingsPerDay} nor the lack of damage keeps an operator from a copy. */
  private boolean copiesForOperator(HealingSurvey survey) {
    Optional<HealingSurvey.Plan> plan = resync.plan(survey, failed);
    if (plan.isPresent() || !isNeeded()) {
      standAside(plan.isPresent());
      context.report(new Event.Tick());
      nextNanos = context.nowNanos() + PAUSE_NANOS;
    }
    if (plan.isPresent() && survey.view().role().phase() == CoreView.LeaderPhase.NONE) {
      owner.copy(plan.get());
    }
    return plan.isPresent();
  }

  private boolean isSearching(boolean hasSource) {
    long since = withoutSourceSince.orElse(context.nowNanos());
    withoutSourceSince = hasSource ? OptionalLong.empty() : OptionalLong.of(since);
    return !hasSource && context.nowNanos() - since < SEARCH_NANOS;
  }

  private Condition.Healing stateFor(Optional<HealingSurvey.Plan> plan, long allowed) {
    if (allowed == 0) {
      return Condition.Healing.OFF;
    }
    if (plan.isEmpty()) {
      return Condition.Healing.NO_SOURCE;
    }
    if (budget.spent() >= allowed) {
      return Condition.Healing.TOO_OFTEN;
    }
    return plan.get().promised() == null
        ? Condition.Healing.UNKNOWN_PROMISES
        : Condition.Healing.COPYING;
  }

  private void standAside(boolean now) {
    if (aside != now) {
      aside = now;
      owner.standAside(now);
    }
  }

  private void enter(Condition.Healing next, Optional<HealingSurvey.Plan> plan) {
    if (condition.healing() != next) {
      condition.healing(next);
      DocWriter facts = new DocWriter().put("healing", next.toString());
      plan.ifPresent(found -> facts.put("syncSource", found.source().host().toString()));
      context
          .nodeLog()
          .warn(
              NodeLog.Component.INITSYNC,
              LOG_STATE,
              "This member is damaged",
              facts.put("next", next.explanation()));
    }
  }

  /** A copy has ended. Attempts that fail follow each other more and more slowly. */
  void ended(HealingSurvey.Plan plan, boolean isInPlace) {
    if (!isInPlace) {
      if (!failed.add(plan.source().host())) {
        failed.retainAll(Set.of(plan.source().host()));
      }
      failures = Math.min(failures + 1, MAX_PAUSES);
      nextNanos = context.nowNanos() + failures * PAUSE_NANOS;
      return;
    }
    failed.clear();
    failures = 0;
    condition.healing(Condition.Healing.NONE);
    standAside(false);
    if (resync.isAsked()) {
      resync.done(plan.source().host());
      return;
    }
    budget.spend();
    condition.healings().incrementAndGet();
    context
        .nodeLog()
        .info(
            NodeLog.Component.INITSYNC,
            LOG_HEALED,
            "Replaced the damaged data by a copy",
            new DocWriter()
                .put("syncSource", plan.source().host().toString())
                .put("healingsInADay", budget.spent()));
  }
}
