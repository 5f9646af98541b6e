// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.Quorum;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.Position;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The progress of every member of the set, and the commit point. Updated from the threads on which
 * progress occurs, under one small lock; listeners are called outside of it.
 *
 * <p>A primary counts a member's report only if it was made in the primary's own term. For a
 * report, this member's positions are read first and its term afterwards: everything reported for a
 * term was in the oplog before the member entered the next one. Code that votes does the opposite:
 * it calls {@link #enterTerm} first and then reads the end of the oplog, which includes all of
 * that.
 */
public final class Progress {
  private static final long NOT_LEADING = -1;

  /** After one write that waits for members to apply it, others are expected for so long. */
  private static final long APPLIED_WANTED_NANOS = 60_000_000_000L;

  /**
   * The progress that a member reported.
   *
   * @param host its address in the configuration that it uses; distinguishes it from another
   *     machine that had or now has the same id
   * @param term its term when it made the report
   * @param round the newest {@linkplain #enterRound round} of that term that it had heard of
   */
  public record Row(int memberId, String host, LogPositions log, long term, long round) {
    /** In a report that a version before 0.7.0 has made or passed on. */
    public static final long NO_ROUNDS = -1;

    /** A report of such a version. */
    public Row(int memberId, String host, LogPositions log, long term) {
      this(memberId, host, log, term, NO_ROUNDS);
    }

    /** See {@link Quorum#counts}. */
    public boolean countsIn(long leadTerm) {
      return Quorum.counts(term, leadTerm);
    }
  }

  private final CommitPoint commitPoint = new CommitPoint();
  private final MemberReports others = new MemberReports();
  private final List<Runnable> onMoved = new CopyOnWriteArrayList<>();
  private final List<Runnable> onRound = new CopyOnWriteArrayList<>();
  private final List<Runnable> onAppended = new CopyOnWriteArrayList<>();
  private final List<Runnable> onLeadershipEnded = new CopyOnWriteArrayList<>();
  private SetConfig config;
  private int selfId = -1;
  private LogPositions own = LogPositions.NONE;
  private volatile long term;
  private boolean knowsTerm = true;
  private long round;
  private long leadTerm = NOT_LEADING;
  private boolean rollingBack;
  private volatile boolean appending;
  private boolean appliedWanted;
  private long appliedWantedNanos;
  private OpTime firstOwn = OpTime.NULL;

  /** The commit point; never goes back, unless an older copy replaces the oplog. */
  public Position committed() {
    return commitPoint.get();
  }

  /** The entry up to which data may be flushed to the stable store. */
  public synchronized OpTime stable() {
    return commitPoint.stable(own);
  }

  /** The progress of this member. */
  public synchronized LogPositions own() {
    return own;
  }

  /** The term of this member, as far as it has been set here. */
  public long term() {
    return term;
  }

  /** The term in which this member is a writable primary, -1 if it is not. */
  public synchronized long leadTerm() {
    return leadTerm;
  }

  /** The progress of all members, including this one, in order of their ids. */
  public synchronized List<Row> rows() {
    Map<Integer, Row> all = others.copy();
    if (selfId >= 0) {
      all.put(selfId, ownRow());
    }
    return List.copyOf(all.values());
  }

  /** The reports of other members, in order of their ids. */
  public synchronized List<Row> others() {
    return others.all();
  }

  /** The progress that counts for this member as primary; empty if it is not. */
  public synchronized List<Row> counted() {
    if (leadTerm == NOT_LEADING) {
      return List.of();
    }
    List<Row> counted = new ArrayList<>();
    for (Row row : rows()) {
      if (row.countsIn(leadTerm)) {
        counted.add(row);
      }
    }
    return counted;
  }

  /** A write waits until other members have applied it, whether it is on their disks or not. */
  public void appliedWanted(long nowNanos) {
    boolean isNews;
    synchronized (this) {
      isNews = !appliedWanted;
      appliedWanted = true;
      appliedWantedNanos = nowNanos;
    }
    if (isNews) {
      moved();
    }
  }

  /** Whether this member is primary and has had no such write lately. */
  synchronized boolean needsOnlyDurable(long nowNanos) {
    appliedWanted &= nowNanos - appliedWantedNanos < APPLIED_WANTED_NANOS;
    return leadTerm != NOT_LEADING && !appliedWanted;
  }

  private Row ownRow() {
    return new Row(selfId, others.hostOf(selfId), own, knowsTerm ? term : 0, round);
  }

  /**
   * Sets whether this member knows that it has voted in no later term than its present one. If not,
   * it reports term 0, so that no primary counts it.
   */
  public void knowsTerm(boolean knows) {
    synchronized (this) {
      if (knowsTerm == knows) {
        return;
      }
      knowsTerm = knows;
    }
    moved();
  }

  /** Registers a listener for any progress, called on any thread; must be fast. */
  public void onMoved(Runnable listener) {
    onMoved.add(listener);
  }

  /** Registers one for a new round, or a report that has no other news; few need to know. */
  public void onRound(Runnable listener) {
    onRound.add(listener);
  }

  /**
   * Registers a listener for writes of a primary, called on the commit lane. Such a write commits
   * nothing yet, and only the followers need to know of it.
   */
  public void onAppended(Runnable listener) {
    onAppended.add(listener);
  }

  /**
   * Registers a listener that is called when this member is no longer primary, so that waits for
   * other members must end.
   */
  public void onLeadershipEnded(Runnable listener) {
    onLeadershipEnded.add(listener);
  }

  /** Sets the term of this member; called before it votes in that term. */
  public void enterTerm(long newTerm) {
    boolean higher;
    synchronized (this) {
      higher = raiseTerm(newTerm);
      if (higher) {
        // this member's progress counts for that term from here on
        count();
      }
    }
    if (higher) {
      moved();
    }
  }

  private boolean raiseTerm(long newTerm) {
    boolean higher = newTerm > term;
    if (higher) {
      term = newTerm;
      round = 0;
    }
    return higher;
  }

  /**
   * The primary of that term has begun this round. Rounds travel down the streams of the oplog, and
   * a report that names one shows that its member was still in that term afterwards.
   */
  public void enterRound(long ofTerm, long newRound) {
    synchronized (this) {
      if (ofTerm != term || newRound <= round) {
        return;
      }
      round = newRound;
    }
    onRound.forEach(Runnable::run);
  }

  /** The newest round of that term that this member knows; 0 if it is in another term. */
  synchronized long round(long ofTerm) {
    return ofTerm == term ? round : 0;
  }

  /** The configuration changed; reports of members that it does not list are dropped. */
  public void configure(SetConfig newConfig, int newSelfId) {
    synchronized (this) {
      if (newConfig.equals(config) && newSelfId == selfId) {
        return;
      }
      config = newConfig;
      selfId = newSelfId;
      others.configure(newConfig, newSelfId);
      count();
    }
    moved();
  }

  /**
   * The data were opened, perhaps with a truncated oplog.
   *
   * @param log the end of the oplog now
   * @param flushed the last entry in the stable store, which is committed
   */
  public void opened(LogPositions log, Position flushed) {
    synchronized (this) {
      commitPoint.opened(own, log, flushed);
      own = log;
      raiseTerm(log.written().opTime().term());
    }
    moved();
  }

  /** An entry was appended to the local oplog. */
  public void written(Position last) {
    own(new LogPositions(last, Position.NONE, Position.NONE));
  }

  /** This member wrote an entry as primary, which readers can see at once. */
  public void appended(Position last) {
    synchronized (this) {
      own = own.later(new LogPositions(last, last, Position.NONE));
    }
    onAppended.forEach(Runnable::run);
  }

  /** Entries up to that one were applied here. */
  public void applied(Position last) {
    own(new LogPositions(last, last, Position.NONE));
  }

  /**
   * Entries up to that one are durable here; this implies that they are written, even if that was
   * not reported yet.
   */
  public void durable(Position last) {
    own(new LogPositions(last, Position.NONE, last));
  }

  private void own(LogPositions moved) {
    synchronized (this) {
      own = own.later(moved);
      count();
    }
    moved();
  }

  /**
   * Handles the progress reports of followers.
   *
   * @return the highest term in them
   */
  public long report(List<Row> rows) {
    long highest = 0;
    boolean hasMoved = false;
    synchronized (this) {
      for (Row row : rows) {
        highest = Math.max(highest, row.term());
        hasMoved |= others.add(row);
      }
      count();
    }
    (hasMoved ? onMoved : onRound).forEach(Runnable::run);
    return highest;
  }

  /**
   * Becomes primary of that term: only reports of that term count, and only entries from its first
   * one.
   */
  public void lead(long newTerm, OpTime first) {
    synchronized (this) {
      leadTerm = newTerm;
      firstOwn = first;
      count();
    }
    moved();
  }

  /** This member is no longer primary. */
  public void follow() {
    boolean led;
    synchronized (this) {
      led = leadTerm != NOT_LEADING;
      leadTerm = NOT_LEADING;
    }
    if (led) {
      onLeadershipEnded.forEach(Runnable::run);
    }
  }

  private void count() {
    if (leadTerm == NOT_LEADING || config == null) {
      return;
    }
    List<Position> positions = new ArrayList<>();
    List<OpTime> opTimes = new ArrayList<>();
    for (Member member : config.members()) {
      if (member.isDataVoter()) {
        Row row = member.id() == selfId ? ownRow() : others.get(member.id());
        boolean counts = row != null && row.countsIn(leadTerm);
        positions.add(counts ? row.log().durable() : Position.NONE);
        opTimes.add(positions.getLast().opTime());
      }
    }
    OpTime onMajority = Quorum.commitPoint(opTimes, config.writeMajority());
    OpTime now = Quorum.advanceCommitPoint(committed().opTime(), onMajority, firstOwn);
    for (Position each : positions) {
      if (each.opTime().equals(now) && !now.equals(committed().opTime())) {
        commitPoint.advanceTo(each);
      }
    }
  }

  /**
   * Learns the commit point from the sync source.
   *
   * @param received the last entry of the local oplog, which the source has too
   */
  public void learnFromSource(Position known, Position received) {
    boolean learnt;
    synchronized (this) {
      learnt = learn(known.isAfter(received) ? received : known);
    }
    if (learnt) {
      moved();
    }
  }

  /**
   * Learns the commit point from any member. It may belong to another history than the local oplog,
   * unless the last entries of both were written by the same primary.
   */
  public void learnFromMember(Position known) {
    boolean learnt;
    synchronized (this) {
      OpTime last = own.written().opTime();
      boolean sameHistory = known.opTime().term() == last.term() && !last.equals(OpTime.NULL);
      learnt = sameHistory && !rollingBack && !appending && learn(known);
    }
    if (learnt) {
      moved();
    }
  }

  /**
   * Keeps heartbeats from raising the commit point until {@link #endRollback}, so that no entry is
   * flushed between a rollback's check and its truncation.
   *
   * @return the commit point
   */
  synchronized OpTime beginRollback() {
    rollingBack = true;
    return committed().opTime();
  }

  synchronized void endRollback() {
    rollingBack = false;
  }

  /**
   * Keeps heartbeats from raising the commit point until {@link #endBatch}. The end of the oplog is
   * reported only after a batch, which may have led onto another branch by then.
   */
  synchronized void beginBatch() {
    appending = true;
  }

  void endBatch() {
    appending = false;
  }

  /** A primary computes the commit point itself. */
  private boolean learn(Position known) {
    boolean later = leadTerm == NOT_LEADING && known.isAfter(committed());
    if (later) {
      commitPoint.advanceTo(known);
    }
    return later;
  }

  private void moved() {
    onMoved.forEach(Runnable::run);
  }
}
