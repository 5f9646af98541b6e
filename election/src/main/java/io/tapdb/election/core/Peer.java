// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.Relearning.Testimony;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.Member;
import io.tapdb.election.message.Amnesia;
import io.tapdb.election.message.DiskReport;
import io.tapdb.election.message.HeartbeatReply;
import io.tapdb.election.message.HeartbeatReply.Standing;
import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.message.Position;
import io.tapdb.election.view.MemberView;
import io.tapdb.election.view.MemberView.Contact;
import io.tapdb.oplog.OpTime;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Another member as this one sees it. */
final class Peer {
  private static final Standing NOT_CONTACTED =
      new Standing(MemberState.UNKNOWN, -1, -1, 0, "", false);

  /** The average round trip is a moving one: each new value has the weight of one in this many. */
  private static final int PING_SHARE = 5;

  private Member member;
  private Standing standing = NOT_CONTACTED;
  private ConfigVersion config = ConfigVersion.NONE;

  /** The positions it last reported itself, which are lower than before after a rollback. */
  private LogPositions reported = LogPositions.NONE;

  private LogPositions log = LogPositions.NONE;
  private Contact contact = new Contact(MemberView.NEVER, MemberView.NEVER, -1, -1, 0, "");
  private boolean failed;
  private boolean hasMovedWhileDown;

  /** When an answer from it, or new positions of it, last showed that it is up. */
  private long seen = MemberView.NEVER;

  private long positionsReported = MemberView.NEVER;
  private long diskFullAt = Long.MIN_VALUE;
  private final long listedAt;
  private long connectedAt = Long.MIN_VALUE;
  private long oneWayMillis;
  private int oneWayAnswers;

  /** When it last answered another member as primary. */
  private long witnessedAt = Long.MIN_VALUE;

  private Amnesia amnesia = Amnesia.NONE;
  private Optional<Testimony> testimony = Optional.empty();
  private OpTime had = OpTime.NULL;

  /** The next heartbeat to it. */
  final HeartbeatSchedule heartbeat = new HeartbeatSchedule();

  Peer(Member member, long now) {
    this.member = member;
    listedAt = now;
  }

  int id() {
    return member.id();
  }

  Member member() {
    return member;
  }

  void setMember(Member newer) {
    member = newer;
  }

  Standing standing() {
    return standing;
  }

  MemberState state() {
    return failed ? MemberState.DOWN : standing.state();
  }

  ConfigVersion config() {
    return config;
  }

  LogPositions log() {
    return log;
  }

  /** Its last entry, if it has reported that itself since the given time. */
  Optional<Position> reportedSince(long moment) {
    return contact.answered() >= moment && isUp()
        ? Optional.of(reported.written())
        : Optional.empty();
  }

  boolean isUp() {
    return contact.upSince() != MemberView.NEVER;
  }

  /** Whether it is up, or has replicated through another member since it stopped answering. */
  boolean isUpOrChained() {
    return isUp() || hasMovedWhileDown;
  }

  /** Whether it last said that it would run for election. */
  boolean isCandidate() {
    return state() == MemberState.SECONDARY && member.isElectable() && standing.electable();
  }

  /** Whether it would run, and not just as a last resort. */
  boolean isFitCandidate() {
    return isCandidate() && !standing.lastResort();
  }

  /** Whether it has reported no full disk since the given time. */
  boolean hasHadRoomSince(long moment) {
    return !standing.diskFull() && diskFullAt < moment;
  }

  long seen() {
    return seen;
  }

  /**
   * Treats the member as if it had just been in contact, so that it has a full election timeout to
   * answer.
   */
  void assumeSeen(long now) {
    seen = Math.max(seen, now);
  }

  /** When it last showed that it can connect to this member. */
  long connectedAt() {
    return connectedAt;
  }

  void connected(long moment) {
    if (moment > connectedAt) {
      connectedAt = moment;
      oneWayMillis = Math.min(oneWayMillis, Math.max(0, contact.answered() - moment));
      oneWayAnswers = 0;
    }
  }

  /** For how long in all it has answered since {@link #connectedAt}; 0 while it is down. */
  long oneWayMillis() {
    return isUp() ? oneWayMillis : 0;
  }

  int oneWayAnswers() {
    return oneWayAnswers;
  }

  void witnessed(long moment) {
    witnessedAt = Math.max(witnessedAt, moment);
  }

  /** When it last answered a heartbeat, or else became a member here. */
  long answeredAt() {
    return Math.max(listedAt, contact.answered());
  }

  /** When it last sent a heartbeat. */
  long askedAt() {
    return contact.asked();
  }

  /** When another member last showed that it runs. */
  long heardOfAt() {
    return Math.max(witnessedAt, positionsReported);
  }

  void heartbeatAnswered(HeartbeatReply reply, long roundTrip, long now) {
    standing = reply.standing();
    boolean sendsHeartbeats =
        standing.state() != MemberState.STARTUP && standing.state() != MemberState.REMOVED;
    if (isUp() && sendsHeartbeats) {
      oneWayMillis += now - Math.max(contact.answered(), connectedAt);
      oneWayAnswers++;
    }
    diskFullAt = standing.diskFull() ? now : diskFullAt;
    config = reply.config();
    reported = reply.log().orElse(LogPositions.NONE);
    boolean newerThanRows = positionsReported <= heartbeat.sent();
    log = newerThanRows || isRollingBack() ? reported : log.later(reported);
    long ping = contact.pingMillis();
    ping = ping < 0 ? roundTrip : (ping * (PING_SHARE - 1) + roundTrip) / PING_SHARE;
    long since = isUp() ? contact.upSince() : now;
    contact = new Contact(since, now, contact.asked(), ping, contact.answers() + 1, "");
    failed = false;
    hasMovedWhileDown = false;
    seen = now;
  }

  /**
   * Notes what an answer says about its disk.
   *
   * @param isLate see {@link Testimony#isLate}
   */
  void testified(HeartbeatReply reply, boolean isLate) {
    DiskReport disk = reply.disk();
    LogPositions positions = reply.log().orElse(LogPositions.NONE);
    OpTime newest = Collections.max(List.of(disk.votesBy(), positions.written().opTime()));
    MemberState state = reply.standing().state();
    // a version before 0.10.0 shows an empty disk only by its lack of entries
    boolean hasEntries = state == MemberState.ARBITER || !newest.equals(OpTime.NULL);
    amnesia = disk.amnesia();
    boolean remembers = amnesia == Amnesia.NONE && hasEntries;
    boolean leads = state == MemberState.PRIMARY;
    testimony =
        Optional.of(
            new Testimony(
                remembers,
                reply.standing().term(),
                leads,
                reply.config(),
                disk.isRemoving(),
                newest,
                isLate));
    OpTime kept =
        Collections.min(List.of(positions.durable().opTime(), reply.committed().opTime()));
    boolean knowsOfLoss = amnesia != Amnesia.NONE || reply.config().term() == ConfigVersion.NO_TERM;
    had = knowsOfLoss ? OpTime.NULL : Collections.max(List.of(had, kept));
  }

  Amnesia amnesia() {
    return amnesia;
  }

  /** Whether it has answered with that configuration, and has not forgotten its term. */
  boolean holds(ConfigVersion version) {
    return amnesia.knowsTerm() && testimony.filter(it -> it.config().equals(version)).isPresent();
  }

  /** Its last answer to this process, even if it is down now. */
  Optional<Testimony> testimony() {
    return testimony;
  }

  /** The newest committed entry that it has reported on its disk, which no rollback removes. */
  OpTime had() {
    return had;
  }

  /** Whether the entry by which it has voted shows an old disk; older versions name none. */
  boolean isSetBack(OpTime votesBy) {
    return !votesBy.equals(OpTime.NULL) && had.isAfter(votesBy);
  }

  private boolean isRollingBack() {
    return standing.state() == MemberState.ROLLBACK;
  }

  /** It sent a heartbeat. */
  void heartbeatReceived(ConfigVersion version, long now) {
    config = version;
    connectedAt = now;
    oneWayMillis = 0;
    oneWayAnswers = 0;
    contact =
        new Contact(
            contact.upSince(),
            contact.answered(),
            now,
            contact.pingMillis(),
            contact.answers(),
            contact.message());
  }

  /** It was in contact, other than by answering a heartbeat. */
  void otherContact(long now) {
    seen = now;
  }

  void down(String reason) {
    failed = true;
    contact =
        new Contact(
            MemberView.NEVER,
            contact.answered(),
            contact.asked(),
            contact.pingMillis(),
            contact.answers(),
            reason);
  }

  /** Its log positions were reported by a follower; only a change shows that it is up. */
  void positionsReported(LogPositions row, long now) {
    LogPositions merged = log.later(row);
    if (!merged.equals(log)) {
      log = merged;
      positionsReported = now;
      connected(now);
      hasMovedWhileDown = !isUp();
      seen = now;
    }
  }

  MemberView view(MemberView.Obstacle obstacle) {
    long electionTime = state() == MemberState.PRIMARY ? standing.electionTime() : 0;
    return new MemberView(
        id(),
        false,
        state(),
        log,
        contact,
        config,
        standing.syncSource(),
        electionTime,
        standing.lastResort(),
        standing.diskFull(),
        obstacle,
        amnesia);
  }
}
