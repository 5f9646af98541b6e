// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.core.Effect.Level;
import io.tapdb.election.core.Effect.Topic;

/** The log messages of the election core. */
enum LogEvent {
  ELECTION_BEGINS(1, Topic.ELECTION, "Running for election"),
  NOT_RUNNING(2, Level.DEBUG, Topic.ELECTION, "Not running for election"),
  DRY_RUN(3, Topic.ELECTION, "Starting a dry-run election"),
  DRY_RUN_WON(4, Topic.ELECTION, "Dry-run election won, requesting votes in a new term"),
  ELECTION_LOST(5, Topic.ELECTION, "Election lost"),
  VOTE_ANSWERED(6, Topic.ELECTION, "Vote response received"),
  ELECTION_WON(7, Topic.ELECTION, "Election won, becoming primary"),
  VOTED(8, Topic.ELECTION, "Answered a vote request"),
  EVIDENCE(9, Topic.ELECTION, "The process of the primary is gone"),
  EVIDENCE_WRONG(10, Topic.ELECTION, "The primary is alive after all"),
  TAKEOVER_PLANNED(11, Topic.ELECTION, "Planning to take over from the primary"),
  TAKEOVER_DROPPED(12, Topic.ELECTION, "Not taking over from the primary"),
  HANDOFF(13, Topic.ELECTION, "Asking a member to take over"),
  CATCH_UP_BEGINS(20, Topic.REPL, "Catching up before accepting writes"),
  CATCH_UP_ENDS(21, Topic.REPL, "Catch-up finished"),
  WRITES_ALLOWED(22, Topic.REPL, "All entries applied, accepting writes"),
  MAJORITY_LOST(23, Level.WARNING, Topic.REPL, "Lost contact with a majority, stepping down"),
  NEWER_TERM(24, Topic.REPL, "Stepping down because of a newer term"),
  STEPPED_DOWN(25, Topic.REPL, "Stepped down"),
  STATE_CHANGED(26, Topic.REPL, "The state of this member changed"),
  MEMBER_STATE(27, Topic.REPL, "The state of another member changed"),
  MEMBER_DOWN(28, Topic.REPL, "A member does not answer"),
  NEW_PRIMARY(29, Topic.REPL, "There is a new primary"),
  TWO_PRIMARIES(30, Level.WARNING, Topic.REPL, "Two members claim to be primary in one term"),
  NO_WAY_IN(
      31, Level.WARNING, Topic.REPL, "Too few members can connect to this one, stepping down"),
  SET_BACK(
      40,
      Level.WARNING,
      Topic.REPL,
      "This member lacks committed entries that it has had; its disk was set back"),
  RELEARNT(41, Topic.REPL, "Learnt what this member may have promised before it lost its disk");

  private static final int FIRST = 7320000;

  private final int number;
  private final Level level;
  private final Topic topic;
  private final String message;

  LogEvent(int number, Topic topic, String message) {
    this(number, Level.INFO, topic, message);
  }

  LogEvent(int number, Level level, Topic topic, String message) {
    this.number = number;
    this.level = level;
    this.topic = topic;
    this.message = message;
  }

  int id() {
    return FIRST + number;
  }

  Level level() {
    return level;
  }

  Topic topic() {
    return topic;
  }

  String message() {
    return message;
  }
}
