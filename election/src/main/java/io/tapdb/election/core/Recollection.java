// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.Relearning;
import io.tapdb.election.Relearning.Lesson;
import io.tapdb.election.Relearning.Testimony;
import io.tapdb.election.VoteRecord;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.SetConfig;
import io.tapdb.oplog.OpTime;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Takes a member whose disk is empty or old through {@link Relearning}. Its vote record marks it
 * until it has the entries too, so a restart begins with the questions again.
 */
final class Recollection {
  private final CoreState core;
  private final RoleTransitions roles;

  /** Whether a member has asked this process to found a set with it. */
  private boolean isFounding;

  /**
   * Whether a configuration was forced while it ran. One from before accepted only older losses.
   */
  private boolean isWaived;

  private boolean isMarkStored;
  private boolean isRemoving;

  /** A disk is replaced only between two processes, so each has to learn once at most. */
  private boolean hasLearnt;

  Recollection(CoreState core, RoleTransitions roles) {
    this.core = core;
    this.roles = roles;
  }

  /** The members of a new set are asked whether they are empty, before it has a configuration. */
  void founding() {
    isFounding |= core.config() == null;
  }

  /** Called before a configuration replaces the present one. */
  void installing(SetConfig newer) {
    isRemoving = roles.leadership() != null && newer.voterCount() < core.config().voterCount();
    isWaived = core.config() != null && newer.version().term() == ConfigVersion.NO_TERM;
  }

  /** See {@link Testimony#isRemoving}. */
  boolean isRemoving() {
    return isRemoving;
  }

  private boolean isConfigOnMajority() {
    ConfigVersion version = core.config().version();
    return 1
            + core.peers.all().stream()
                .filter(it -> it.member().isVoter() && it.holds(version))
                .count()
        >= core.config().voteMajority();
  }

  /** Another member knows that this one has had that committed entry on its disk. */
  void reminded(OpTime had) {
    boolean isSetBack = had.isAfter(core.lastWritten()) && !core.mayLackAcknowledged();
    if (!isSetBack || hasLearnt || core.election.lastVote().isForgotten() || isForced()) {
      return;
    }
    core.out.log(LogEvent.SET_BACK, "lastOpTime", core.lastWritten(), "hadOpTime", had);
    core.election.forgetVotes();
    roles.abortCandidacy("its disk was set back");
    if (roles.leadership() != null) {
      roles.stepDown("its disk was set back");
    }
  }

  /** An operator who forces a configuration accepts that writes may be lost. */
  private boolean isForced() {
    return core.config().version().term() == ConfigVersion.NO_TERM;
  }

  void settle() {
    isRemoving = isRemoving && !isForced() && !isConfigOnMajority();
    if (!core.election.lastVote().isForgotten() || core.self() == null) {
      return;
    }
    if (isWaived || (isFounding && core.config().version().term() == 0)) {
      core.learnt(new Lesson(isWaived ? core.election.term() : 0, OpTime.NULL));
    } else if (core.lesson() == null) {
      ask().ifPresent(core::learnt);
    }
    if (core.lesson() != null
        && core.lesson().isReached(core.isArbiter(), core.log().durable().opTime())) {
      finish(core.lesson());
    } else if (!isMarkStored) {
      isMarkStored = true;
      core.out.add(new Effect.StoreVote(core.election.lastVote()));
    }
  }

  private Optional<Lesson> ask() {
    Map<Integer, Testimony> heard = new TreeMap<>();
    core.peers.all().forEach(peer -> peer.testimony().ifPresent(it -> heard.put(peer.id(), it)));
    return Relearning.learn(core.config(), core.selfId(), heard);
  }

  private void finish(Lesson lesson) {
    hasLearnt = true;
    roles.enterIfHigher(lesson.term());
    VoteRecord abstention = core.election.abstainUpTo(lesson.term());
    core.out.add(new Effect.StoreVote(abstention));
    if (lesson.term() > 0) {
      core.out.log(LogEvent.RELEARNT, "term", lesson.term(), "floor", lesson.floor());
    }
  }
}
