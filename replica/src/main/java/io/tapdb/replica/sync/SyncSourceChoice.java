// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.MemberView;
import io.tapdb.oplog.OpTime;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Chooses the sync source and decides when to change it: a pure function of what is known about the
 * set.
 *
 * <p>A candidate must be up, readable and ahead of this member. The primary also qualifies if it is
 * not known to be ahead, because its followers learn of the next write without waiting for a
 * heartbeat. Preferred are candidates that vote (if this member votes), are not hidden, have disk
 * space, do not lag far behind the primary and are not delayed more than this member. Among those
 * the nearest one is chosen, and the primary if several are equally near.
 */
final class SyncSourceChoice {
  private static final int NOBODY = -1;

  /**
   * The relevant parameters.
   *
   * @param maxLagSecs how far a source may lag behind the primary
   * @param thresholdMillis by how much another source must be nearer to be worth a change
   */
  record Settings(long maxLagSecs, long thresholdMillis) {}

  private final CoreView view;
  private final SetConfig config;
  private final Member self;
  private final OpTime last;
  private final Settings settings;

  /**
   * Creates a choice based on the current state.
   *
   * @param view of a member that is listed in its configuration
   * @param last the newest local entry
   */
  SyncSourceChoice(CoreView view, OpTime last, Settings settings) {
    this.view = view;
    this.config = view.config().orElseThrow();
    this.self = config.byId(view.selfId()).orElseThrow();
    this.last = last;
    this.settings = settings;
  }

  /**
   * The sync source to use now.
   *
   * @param denied members that are excluded for some time
   */
  Optional<Member> choose(Predicate<Member> denied) {
    if (!config.settings().chainingAllowed()) {
      return config
          .byId(view.role().primaryId())
          .filter(member -> isFit(member) && !denied.test(member));
    }
    if (!knowsEnough()) {
      return Optional.empty();
    }
    Optional<Member> preferred =
        nearest(member -> isFit(member) && !denied.test(member) && isPreferred(member));
    return preferred.isPresent()
        ? preferred
        : nearest(member -> isFit(member) && !denied.test(member));
  }

  /** A catch-up source: any of these that is ahead of this member, even if it is not readable. */
  Optional<Member> chooseAmong(Predicate<Member> candidate) {
    return nearest(member -> candidate.test(member) && answers(member) && isAhead(member));
  }

  /**
   * Whether a member that an operator has named can be used, as far as is known before a stream is
   * opened.
   */
  boolean canFollow(Member member) {
    return isUsable(member);
  }

  /**
   * Without a primary, the nearest member is found by its ping times, for which two rounds of
   * heartbeats are needed. A known primary is chosen without a comparison; a nearer source can
   * replace it later.
   */
  private boolean knowsEnough() {
    long answers = 0;
    long up = 0;
    long others = 0;
    for (MemberView member : view.members()) {
      if (!member.self() && !isArbiter(member.id())) {
        others++;
        if (member.isUp()) {
          up++;
          answers += member.contact().answers();
        }
      }
    }
    return view.role().primaryId() != NOBODY || others == 1 || answers >= 2 * up;
  }

  private boolean isArbiter(int id) {
    return config.byId(id).map(Member::isArbiter).orElse(false);
  }

  private Optional<Member> nearest(Predicate<Member> candidate) {
    Member best = null;
    for (Member member : config.members()) {
      if (candidate.test(member) && (best == null || isNearer(member, best))) {
        best = member;
      }
    }
    return Optional.ofNullable(best);
  }

  private boolean isNearer(Member member, Member best) {
    long difference = ping(best) - ping(member);
    if (Math.abs(difference) >= settings.thresholdMillis()) {
      return difference > 0;
    }
    if (isPrimary(member) || isPrimary(best)) {
      return isPrimary(member);
    }
    return difference > 0;
  }

  private long ping(Member member) {
    return view(member)
        .map(seen -> seen.contact().pingMillis())
        .filter(ping -> ping >= 0)
        .orElse(Long.MAX_VALUE / 2);
  }

  private Optional<MemberView> view(Member member) {
    return view.member(member.id());
  }

  private boolean isPrimary(Member member) {
    return member.id() == view.role().primaryId();
  }

  private boolean isFit(Member member) {
    return isUsable(member) && (isAhead(member) || isPrimary(member));
  }

  private boolean isUsable(Member member) {
    return answers(member)
        && (isPrimary(member) || view(member).orElseThrow().state().isReadable());
  }

  /** Whether it is another member with data, and up. */
  private boolean answers(Member member) {
    return member.id() != self.id()
        && !member.isArbiter()
        && view(member).filter(MemberView::isUp).isPresent();
  }

  private boolean isAhead(Member member) {
    return written(member).isAfter(last);
  }

  private OpTime written(Member member) {
    return view(member).map(seen -> seen.log().written().opTime()).orElse(OpTime.NULL);
  }

  private boolean isPreferred(Member member) {
    return (member.isVoter() || !self.isVoter())
        && !member.options().hidden()
        && member.options().secondaryDelaySecs() <= self.options().secondaryDelaySecs()
        && !isFullSecondary(member)
        && !isFarBehind(written(member), newestKnown());
  }

  private boolean isFullSecondary(Member member) {
    return !isPrimary(member) && view(member).filter(MemberView::diskFull).isPresent();
  }

  /** The primary's newest entry; without a primary there is no lag to compare. */
  private OpTime newestKnown() {
    return config.byId(view.role().primaryId()).map(this::written).orElse(OpTime.NULL);
  }

  private boolean isFarBehind(OpTime one, OpTime other) {
    return other.seconds() - one.seconds() > settings.maxLagSecs();
  }

  /**
   * Why the current source should be left now, or null if it is suitable.
   *
   * @param facts the last state that it sent
   */
  String reasonToLeave(int sourceId, SourceFacts facts) {
    Optional<Member> found = config.byId(sourceId);
    if (found.isEmpty()) {
      return "it is not a member any more";
    }
    Member source = found.get();
    boolean primary = facts.state() == MemberState.PRIMARY || isPrimary(source);
    if (!config.settings().chainingAllowed() && !isPrimary(source)) {
      return "chaining is not allowed and it is not the primary";
    }
    if (view(source).filter(MemberView::isUp).isEmpty()) {
      return "it does not answer";
    }
    if (!primary && facts.sourceId() == self.id()) {
      return "it follows this member";
    }
    if (!primary && facts.sourceId() == NOBODY && !facts.last().isAfter(last)) {
      return "it has nothing new and follows nobody";
    }
    return fallenBehind(source, facts);
  }

  private String fallenBehind(Member source, SourceFacts facts) {
    OpTime at = facts.last().isAfter(written(source)) ? facts.last() : written(source);
    boolean isExhausted = isFullSecondary(source) && !at.isAfter(last);
    for (Member other : config.members()) {
      boolean isAlternative = other.id() != source.id() && isFit(other) && isPreferred(other);
      if (isAlternative && isExhausted && isAhead(other)) {
        return "its disk is full, and it is behind " + other.host();
      }
      if (isAlternative && isFarBehind(at, written(other))) {
        return "it is more than " + settings.maxLagSecs() + " seconds behind " + other.host();
      }
    }
    return null;
  }

  /** Another member that is clearly nearer than the current source and otherwise as good. */
  Optional<Member> nearer(int sourceId, Predicate<Member> denied) {
    Optional<Member> source = config.byId(sourceId);
    return source.isEmpty() || !config.settings().chainingAllowed()
        ? Optional.empty()
        : nearest(
            member ->
                isFit(member)
                    && !denied.test(member)
                    && isPreferred(member)
                    && ping(source.get()) - ping(member) >= settings.thresholdMillis());
  }
}
