// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.explorer;

import io.tapdb.election.Relearning.Lesson;
import io.tapdb.election.Relearning.Testimony;
import io.tapdb.election.VoteRecord;
import io.tapdb.election.Voter;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.Amnesia;
import io.tapdb.oplog.OpTime;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;

/**
 * One member of a {@link ModelState}. States share their nodes, so a step changes only a {@link
 * #copy}. A log is a string of digits, the terms of its entries.
 */
final class Node {
  enum Role {
    FOLLOWER,
    CANDIDATE,
    CATCHING_UP,
    PRIMARY
  }

  private static final int ROW_BITS = 4;

  final int id;

  // on its disk
  SetConfig config;
  VoteRecord vote = VoteRecord.abstention(0);
  String log = "";
  boolean isLogLost;

  /** The end that the source of its initial sync had, until it has reached that. */
  OpTime owed = OpTime.NULL;

  /** The floor of its healing, until it has reached that. */
  OpTime floor = OpTime.NULL;

  // in its memory
  long term;
  Role role = Role.FOLLOWER;
  Map<Integer, Testimony> heard = Map.of();
  Lesson lesson;
  boolean isRemoving;

  /** As candidate, a bit for each member that has voted for it. */
  int granted;

  /** As primary, how many of its entries each member has reported. */
  private int rows;

  /** As primary, a bit for each member that has reported its configuration. */
  int configHolders;

  /** As primary, how many entries it has committed, and how many before its configuration. */
  int committed;

  int committedBefore;

  /** As primary, whether an outdated read waits, and a bit for each answer to its round. */
  boolean isReading;

  int roundAnswers;

  private long fingerprint;

  Node(int id, SetConfig config) {
    this.id = id;
    this.config = config;
  }

  Node copy() {
    Node copy = restarted();
    copy.term = term;
    copy.role = role;
    copy.heard = heard;
    copy.lesson = lesson;
    copy.isRemoving = isRemoving;
    copy.granted = granted;
    copy.rows = rows;
    copy.configHolders = configHolders;
    copy.committed = committed;
    copy.committedBefore = committedBefore;
    copy.isReading = isReading;
    copy.roundAnswers = roundAnswers;
    return copy;
  }

  /** A copy with only what is on its disk, and the term that follows from that. */
  Node restarted() {
    Node copy = new Node(id, config);
    copy.vote = vote;
    copy.log = log;
    copy.isLogLost = isLogLost;
    copy.owed = owed;
    copy.floor = floor;
    copy.term = Math.max(0, Math.max(vote.term(), last().term()));
    return copy;
  }

  /** A copy that has heard of that term. */
  Node inTerm(long seen) {
    return seen > term ? followerIn(seen) : copy();
  }

  Node followerIn(long newTerm) {
    Node copy = restarted();
    copy.term = newTerm;
    copy.heard = heard;
    copy.lesson = lesson;
    copy.isRemoving = isRemoving;
    return copy;
  }

  /** Ends the restrictions that its log has outgrown. */
  Node settled() {
    owed = owed.isAfter(last()) ? owed : OpTime.NULL;
    floor = floor.isAfter(last()) ? floor : OpTime.NULL;
    if (lesson != null && lesson.isReached(isArbiter(), last())) {
      vote = VoteRecord.abstention(Math.max(lesson.term(), vote.term()));
      lesson = null;
    }
    return this;
  }

  Member self() {
    return config.members().get(id);
  }

  boolean isArbiter() {
    return self().isArbiter();
  }

  boolean leads() {
    return role == Role.CATCHING_UP || role == Role.PRIMARY;
  }

  boolean isCopying() {
    return !isArbiter() && (log.isEmpty() || !owed.equals(OpTime.NULL));
  }

  boolean hasLostLog() {
    return Voter.hasLostLog(isCopying(), isLogLost, owed.isAfter(floor) ? owed : floor);
  }

  Amnesia amnesia() {
    if (vote.isForgotten()) {
      return lesson == null ? Amnesia.ASKING : Amnesia.CATCHING_UP;
    }
    return isCopying() ? Amnesia.CATCHING_UP : Amnesia.NONE;
  }

  Voter asVoter() {
    OpTime compared = Voter.lastWritten(last(), floor, isCopying());
    return new Voter(config, isArbiter(), term, vote, compared, OptionalInt.empty());
  }

  OpTime last() {
    return entry(log.length());
  }

  /** The last of its first so many entries. */
  OpTime entry(int length) {
    return length == 0 ? OpTime.NULL : OpTime.of(length, 1, log.charAt(length - 1) - '0');
  }

  boolean has(OpTime entry) {
    return entry.seconds() <= log.length() && entry((int) entry.seconds()).equals(entry);
  }

  /** The first entry of its term. */
  OpTime firstOwn() {
    return entry(log.indexOf(String.valueOf(term)) + 1);
  }

  /** How many entries it has in common with that log. */
  int common(String other) {
    int length = 0;
    while (length < Math.min(log.length(), other.length())
        && log.charAt(length) == other.charAt(length)) {
      length++;
    }
    return length;
  }

  /** As primary, how many of its entries that member has. */
  int row(int member) {
    return member == id ? log.length() : (rows >> (ROW_BITS * member)) & ((1 << ROW_BITS) - 1);
  }

  void raiseRow(int member, int length) {
    rows += Math.max(0, length - row(member)) << (ROW_BITS * member);
  }

  /** Stands for all that it has about itself and that a later step can depend on. */
  long fingerprint(Bounds bounds) {
    if (fingerprint == 0) {
      Fingerprint print = new Fingerprint().add(config.version().version());
      print
          .add(config.version().term())
          .add(isArbiter())
          .add(log)
          .add(isLogLost)
          .add(owed)
          .add(floor);
      boolean canGoBack = bounds.has(Bounds.Kind.CRASH) || bounds.has(Bounds.Kind.LOST_OPLOG);
      print.add(canGoBack || vote.term() == term ? vote.term() : -1).add(vote.isForgotten());
      print.add(term).add(role.name().hashCode()).add(isReading).add(isRemoving);
      print.add(bounds.reconfigurations() > 0 ? committed << ROW_BITS | committedBefore : 0);
      print.add(lesson == null ? -1 : lesson.term());
      fingerprint = print.add(lesson == null ? OpTime.NULL : lesson.floor()).bits();
    }
    return fingerprint;
  }

  /**
   * Adds what it has about a member.
   *
   * @param settled a report of at most so many entries changes nothing
   */
  void addAbout(int member, int settled, Fingerprint print) {
    int flags = config.members().get(member).isVoter() ? 1 : 0;
    flags = flags << 1 | (granted >> member & 1);
    flags = flags << 1 | (configHolders >> member & 1);
    flags = flags << 1 | (roundAnswers >> member & 1);
    Testimony said = heard.get(member);
    flags = flags << 1 | (said == null ? 0 : 1);
    print.add(flags << ROW_BITS | (row(member) > settled ? row(member) : 0));
    if (said != null) {
      print.add(said.remembers()).add(said.isLate()).add(said.leads()).add(said.term());
      print
          .add(said.config().version())
          .add(said.config().term())
          .add(said.newest())
          .add(said.isRemoving());
    }
  }

  @Override
  public String toString() {
    String mark = vote.isForgotten() ? "?" : "";
    return role.name().substring(0, 3).toLowerCase(Locale.ROOT) + term + mark + " [" + log + "]";
  }
}
