// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.VoteRecord;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.HeartbeatReply;
import io.tapdb.election.message.HeartbeatRequest;
import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.message.Position;
import io.tapdb.election.message.VoteMessage;
import io.tapdb.election.message.VoteReply;
import io.tapdb.oplog.OpTime;

/**
 * An input of {@link ElectionCore}.
 *
 * <p>Members are identified by their ids. The caller chooses the tokens. Every event with a token
 * is answered by exactly one effect with the same token, at once or later.
 */
public sealed interface Event {
  /** Time has passed; due at {@link ElectionCore#nextWakeUp}, harmless at any other time. */
  record Tick() implements Event {}

  /** The parameters changed. */
  record SettingsChanged(CoreSettings settings) implements Event {}

  /**
   * A configuration is durable and installed.
   *
   * @param selfIndex the index of this member in it, -1 if it is not listed
   */
  record ConfigInstalled(SetConfig config, int selfIndex) implements Event {}

  /** Another member sent a heartbeat. */
  record HeartbeatAsked(long token, HeartbeatRequest request) implements Event {}

  /** A member answered {@link Effect.SendHeartbeat}. */
  record HeartbeatAnswered(int memberId, HeartbeatReply reply, long roundTripMillis)
      implements Event {}

  /** A member did not answer {@link Effect.SendHeartbeat}, or with an error. */
  record HeartbeatFailed(int memberId, String reason) implements Event {}

  /** A host answered {@link Effect.AskConfig}; a failure is not reported. */
  record ConfigReceived(HeartbeatReply reply) implements Event {}

  /** A candidate requested a vote. */
  record VoteAsked(long token, VoteMessage question) implements Event {}

  /** A member answered {@link Effect.AskVote}. */
  record VoteAnswered(int memberId, long round, VoteReply reply) implements Event {}

  /** A member did not answer {@link Effect.AskVote}. */
  record VoteFailed(int memberId, long round) implements Event {}

  /** The record of {@link Effect.StoreVote} is durable. */
  record VoteStored(VoteRecord record) implements Event {}

  /**
   * A follower reported the log positions of a member: its own, or those of one that syncs from it.
   *
   * @param term the term that the member itself was in when it reported them
   */
  record ProgressSeen(int memberId, LogPositions log, long term) implements Event {}

  /** The sync source reported which member leads in a term. */
  record PrimaryReported(long term, int primaryId) implements Event {}

  /** The log positions of this member or the known commit point changed. */
  record LogMoved(LogPositions log, Position committed) implements Event {}

  /**
   * What the state of its files allows this member to do.
   *
   * @param durabilityFloor it votes as if its log reached at least this entry, which it may have
   *     acknowledged before that log was replaced
   * @param canLead whether it may become or stay primary
   * @param lastResort whether it leads only while no fully fit member can: it does not take over
   *     from a primary that takes writes, is the last to be chosen for a handover, runs later than
   *     the others, and as primary hands over once a fully fit member has caught up
   * @param diskFull whether it is out of disk space, and so ranks below other last resorts
   * @param stuck whether its data change no more, so that it takes no writes
   */
  record FitnessChanged(
      OpTime durabilityFloor, boolean canLead, boolean lastResort, boolean diskFull, boolean stuck)
      implements Event {
    /** Of a sound member. */
    public static final FitnessChanged FULL = new FitnessChanged(OpTime.NULL, true);

    /** Of a member that leads as willingly as any other, if it can lead at all. */
    public FitnessChanged(OpTime durabilityFloor, boolean canLead) {
      this(durabilityFloor, canLead, false, false, false);
    }
  }

  /**
   * The state of this member's data changed.
   *
   * @param state STARTUP2, RECOVERING, ROLLBACK or SECONDARY
   * @param tooStale whether no other member still has the entries that this one needs next
   * @param hasAllAcknowledged whether no entry that this member has ever acknowledged is missing
   *     from its log; after a data loss, true again once its initial sync has caught up
   */
  record DataStateChanged(MemberState state, boolean tooStale, boolean hasAllAcknowledged)
      implements Event {

    /**
     * For a member that has lost no data: it has all of its acknowledged entries if it is
     * SECONDARY.
     */
    public DataStateChanged(MemberState state, boolean tooStale) {
      this(state, tooStale, state == MemberState.SECONDARY);
    }
  }

  /** The sync source changed; -1 for none. */
  record SyncSourceChanged(int memberId) implements Event {}

  /**
   * The fetching for {@link Effect.BeginCatchUp} is done.
   *
   * @param entries how many were fetched
   */
  record CaughtUp(long term, long entries) implements Event {}

  /** All fetched entries are applied, as {@link Effect.BeginDrain} requested. */
  record Drained(long term) implements Event {}

  /** The first entry of the term is written, as {@link Effect.BecomeWritable} requested. */
  record NoopWritten(long term, OpTime opTime) implements Event {}

  /** A term was seen in any other message. */
  record TermSeen(long term) implements Event {}

  /**
   * The process of the primary of that term is gone: an established connection ended without a
   * close message, and two new ones 100 ms apart were refused.
   */
  record EvidenceOfDeath(long term, int primaryId) implements Event {}

  /**
   * The result of {@link Effect.Probe}.
   *
   * @param refused whether the address refused the connection; false if that is unknown
   */
  record ProbeAnswered(long token, boolean refused) implements Event {}

  /** A request to run for election now. */
  record StepUpAsked(long token, boolean skipDryRun) implements Event {}

  /** A member refused {@link Effect.AskStepUp}, lost the election, or did not answer. */
  record StepUpRefused(int memberId) implements Event {}

  /**
   * A request to a primary to step down.
   *
   * @param seconds how long it may not run for election afterwards
   * @param catchUpSeconds how long it waits for a secondary that can take over
   * @param force whether it steps down even if there is none by then
   */
  record StepDownAsked(long token, int seconds, int catchUpSeconds, boolean force)
      implements Event {}

  /** A request not to run for election for some seconds; 0 ends that. */
  record FreezeAsked(long token, int seconds) implements Event {}

  /** Maintenance begins or ends; several can overlap. */
  record MaintenanceAsked(long token, boolean begin) implements Event {}

  /** A request to end the catch-up with what was fetched. */
  record AbortCatchUpAsked(long token) implements Event {}

  /**
   * The process is shutting down. A primary hands over first and never runs again; any other member
   * agrees at once.
   *
   * @param seconds how long it waits for a secondary that can take over
   * @param force whether it shuts down even if there is none by then
   */
  record ShutdownAsked(long token, int seconds, boolean force) implements Event {}
}
