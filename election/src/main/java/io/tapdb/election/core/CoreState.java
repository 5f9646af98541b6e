// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.Relearning.Lesson;
import io.tapdb.election.VoteRecord;
import io.tapdb.election.Voter;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.config.SetTimeouts;
import io.tapdb.election.message.Amnesia;
import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.message.Position;
import io.tapdb.election.view.MemberView;
import io.tapdb.oplog.OpTime;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;
import org.bson.types.ObjectId;

/**
 * State shared by the parts of the election core: about this member, its set, and the time.
 *
 * <p>Only the methods at the top change it. The term, the vote and the primary, on which the safety
 * of elections depends, are in {@link TermState}.
 */
final class CoreState {
  /** How long a member is passed over after a full disk, which may fill again at the next flush. */
  private static final long HOLD_DOWN_MILLIS = 600_000;

  final RandomGenerator random;
  final String setName;
  final TermState election;
  final Peers peers = new Peers();
  final Outbox out = new Outbox();
  private CoreSettings settings;
  private long now;
  private SetConfig config;
  private Member self;
  private int selfIndex = -1;
  private LogPositions log;
  private Position committed = Position.NONE;
  private MemberState dataState;
  private boolean tooStale;
  private boolean mayLackAcknowledged;
  private Event.FitnessChanged fitness = Event.FitnessChanged.FULL;
  private long diskFullAt = Long.MIN_VALUE;
  private int maintenance;
  private int syncSourceId = -1;
  private long frozenUntil;
  private boolean leaving;
  private Lesson lesson;
  private long configuredAt;

  CoreState(CoreSettings settings, RandomGenerator random, StartFacts facts) {
    this.settings = settings;
    this.random = random;
    setName = facts.setName();
    log = facts.log();
    dataState = facts.dataState();
    mayLackAcknowledged = facts.mayLackAcknowledged();
    long term = Math.max(0, Math.max(facts.lastVote().term(), lastWritten().term()));
    election = new TermState(term, facts.lastVote());
    if (mayLackAcknowledged && facts.lastVote().equals(VoteRecord.NONE)) {
      election.forgetVotes();
    }
  }

  /** Advances the clock, which never goes back. */
  void advance(long nowMillis) {
    now = Math.max(now, nowMillis);
  }

  void configure(CoreSettings newer) {
    settings = newer;
  }

  /** Installs a configuration and makes a heartbeat to every member in it due. */
  void install(SetConfig newer, int index) {
    configuredAt = config == null ? now : configuredAt;
    config = newer;
    selfIndex = index;
    self = index < 0 ? null : newer.members().get(index);
    // an operator who forces a configuration accepts that writes may be lost
    mayLackAcknowledged &= newer.version().term() != ConfigVersion.NO_TERM;
    peers.install(newer, index, now);
    peers.all().forEach(peer -> peer.heartbeat.makeDue());
    if (newer.byId(election.primaryId()).isEmpty()) {
      election.primaryLost(election.primaryId());
    }
  }

  void logMoved(LogPositions newer, Position newerCommitted) {
    log = newer;
    committed = newerCommitted;
  }

  void dataStateChanged(Event.DataStateChanged changed) {
    dataState = changed.state();
    tooStale = changed.tooStale();
    mayLackAcknowledged &= !changed.hasAllAcknowledged();
  }

  void fitnessChanged(Event.FitnessChanged changed) {
    diskFullAt = isDiskFull() ? now : diskFullAt;
    fitness = changed;
  }

  void learnt(Lesson bound) {
    lesson = bound;
  }

  void setSyncSource(int memberId) {
    syncSourceId = memberId;
  }

  void maintain(boolean begin) {
    maintenance += begin ? 1 : -1;
  }

  void freezeUntil(long moment) {
    frozenUntil = moment;
  }

  void setShuttingDown(boolean isLeaving) {
    leaving = isLeaving;
  }

  CoreSettings settings() {
    return settings;
  }

  long now() {
    return now;
  }

  /** Null before the set is initiated. */
  SetConfig config() {
    return config;
  }

  /** Null if the configuration does not list this member. */
  Member self() {
    return self;
  }

  /** The index of this member in the configuration, -1 if it is not listed. */
  int selfIndex() {
    return selfIndex;
  }

  LogPositions log() {
    return log;
  }

  Position committed() {
    return committed;
  }

  boolean isTooStale() {
    return tooStale;
  }

  /** Whether entries that this member acknowledged may be missing from its log. */
  boolean mayLackAcknowledged() {
    return mayLackAcknowledged || durabilityFloor().isAfter(lastWritten());
  }

  /** What it has learnt about the promises that it has forgotten; null before that. */
  Lesson lesson() {
    return lesson;
  }

  Amnesia amnesia() {
    if (election.lastVote().isForgotten()) {
      return lesson == null ? Amnesia.ASKING : Amnesia.CATCHING_UP;
    }
    return mayLackAcknowledged && !isArbiter() ? Amnesia.CATCHING_UP : Amnesia.NONE;
  }

  /** Whether every candidacy for which an earlier process has voted was over at that time. */
  boolean isAfterEarlierVotes(long moment) {
    long longest = Math.max(electionTimeout(), PrimaryDownEvidence.REAL_RUN_MILLIS);
    return moment - configuredAt > longest;
  }

  /** The newest entry that it has, or knows that it may have acknowledged. */
  OpTime votesBy() {
    OpTime floor = config == null ? OpTime.NULL : durabilityFloor();
    return Voter.lastWritten(lastWritten(), floor, false);
  }

  /**
   * Whether damage or a durability floor tells that its log has been lost, and the set is not just
   * new.
   */
  boolean hasLostLog() {
    return !isArbiter() && Voter.hasLostLog(mayLackAcknowledged, !canLead(), durabilityFloor());
  }

  private OpTime durabilityFloor() {
    return config.version().term() == ConfigVersion.NO_TERM
        ? OpTime.NULL
        : fitness.durabilityFloor();
  }

  /** Whether its files are sound enough to be primary. */
  boolean canLead() {
    return fitness.canLead();
  }

  /** Whether it leads only while no fully fit member can. */
  boolean isLastResort() {
    return fitness.lastResort();
  }

  boolean isDiskFull() {
    return fitness.diskFull();
  }

  /** Whether its files would let it take writes as primary. */
  boolean canWrite() {
    return !isDiskFull() && !fitness.stuck();
  }

  /** Whether its disk is full, or was recently. */
  boolean isHeldDown() {
    return isDiskFull() || diskFullAt >= now - HOLD_DOWN_MILLIS;
  }

  boolean isHeldDown(Peer peer) {
    return !peer.hasHadRoomSince(now - HOLD_DOWN_MILLIS);
  }

  /** Whether that member would run, and be a better primary than this last resort. */
  boolean isFitter(Peer peer) {
    return isDiskFull() ? peer.isCandidate() && !peer.standing().diskFull() : peer.isFitCandidate();
  }

  /** Whether it is a last resort, and a fitter member could be elected instead. */
  boolean givesWay() {
    return isLastResort() && peers.all().stream().anyMatch(this::isFitter);
  }

  /** How often maintenance was started and not ended. */
  int maintenance() {
    return maintenance;
  }

  /** The member it replicates from, -1 for none. */
  int syncSourceId() {
    return syncSourceId;
  }

  /** Until when an operator told this member not to run for election. */
  long frozenUntil() {
    return frozenUntil;
  }

  boolean isFrozen() {
    return now < frozenUntil;
  }

  /** Whether the process is shutting down, so that this member does not run for election. */
  boolean isShuttingDown() {
    return leaving;
  }

  OpTime lastWritten() {
    return log.written().opTime();
  }

  SetTimeouts timeouts() {
    return config.settings().timeouts();
  }

  long electionTimeout() {
    return timeouts().electionTimeoutMillis();
  }

  /** At most half an election timeout: a primary without answers for a whole one steps down. */
  long heartbeatInterval() {
    return Math.min(timeouts().heartbeatIntervalMillis(), electionTimeout() / 2);
  }

  ConfigVersion configVersion() {
    return config == null ? ConfigVersion.NONE : config.version();
  }

  /** The id of the set, which never changes; empty without a configuration. */
  Optional<ObjectId> setId() {
    return config == null ? Optional.empty() : config.settings().replicaSetId();
  }

  /** Whether that is the id of another set, which may have the same name. */
  boolean isOtherSet(Optional<ObjectId> other) {
    return other.isPresent() && setId().isPresent() && !other.equals(setId());
  }

  int selfId() {
    return self == null ? -1 : self.id();
  }

  boolean isArbiter() {
    return self != null && self.isArbiter();
  }

  boolean isVoter() {
    return self != null && self.isVoter();
  }

  /** Whether this member is the only voter. */
  boolean isOnlyVoter() {
    return isVoter() && config.voterCount() == 1;
  }

  /** Whether a majority of the voters is up, including this member. */
  boolean seesMajority() {
    return peers.votersUp() + (isVoter() ? 1 : 0) >= config.voteMajority();
  }

  /** The state of this member while it does not lead. */
  MemberState stateAsFollower() {
    if (config == null) {
      return MemberState.STARTUP;
    }
    if (self == null) {
      return MemberState.REMOVED;
    }
    if (self.isArbiter()) {
      return MemberState.ARBITER;
    }
    boolean unfit = dataState == MemberState.SECONDARY && (maintenance > 0 || tooStale);
    return unfit ? MemberState.RECOVERING : dataState;
  }

  boolean isElectionTimeoutOver() {
    return now >= election.timeoutStart() + electionTimeout();
  }

  /**
   * Until when an election waits for the answer of another member: one election timeout after the
   * last contact, even if the heartbeat to it has not failed yet.
   */
  long answerDeadline(Peer peer) {
    return peer.isUp() ? peer.seen() + electionTimeout() : Long.MIN_VALUE;
  }

  /** This member as a voter. */
  Voter voter(OptionalInt healthyPrimary) {
    OpTime known = Voter.lastWritten(lastWritten(), durabilityFloor(), mayLackAcknowledged);
    return new Voter(
        config, isArbiter(), election.term(), election.lastVote(), known, healthyPrimary);
  }

  /** The index of the primary, if that was in contact within the election timeout. */
  OptionalInt healthyPrimary() {
    Peer primary = peers.get(election.primaryId());
    if (primary == null || !primary.isUp() || isElectionTimeoutOver()) {
      return OptionalInt.empty();
    }
    return OptionalInt.of(config.members().indexOf(primary.member()));
  }

  /** The id of the member at an index, -1 if there is none. */
  int idAt(int index) {
    boolean exists = config != null && index >= 0 && index < config.members().size();
    return exists ? config.members().get(index).id() : -1;
  }

  String host(int id) {
    return config == null ? "" : config.byId(id).map(member -> member.host().toString()).orElse("");
  }

  /** A random time below the bound. */
  long randomMillis(double bound) {
    return bound < 1 ? 0 : random.nextLong((long) bound);
  }

  MemberView selfView(MemberState state, long electionTime, MemberView.Obstacle obstacle) {
    MemberView.Contact contact =
        new MemberView.Contact(MemberView.NEVER, MemberView.NEVER, MemberView.NEVER, -1, 0, "");
    return new MemberView(
        selfId(),
        true,
        state,
        log,
        contact,
        configVersion(),
        host(syncSourceId),
        electionTime,
        isLastResort(),
        isDiskFull(),
        obstacle,
        amnesia());
  }
}
