// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.MemberList;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.core.Event;
import io.tapdb.election.message.HeartbeatReply;
import io.tapdb.election.message.HeartbeatRequest;
import io.tapdb.election.message.NodeReport;
import io.tapdb.election.message.VoteMessage;
import io.tapdb.election.message.VoteReply;
import io.tapdb.replica.fitness.ResyncSource;
import io.tapdb.replica.fitness.Role;
import io.tapdb.replica.fitness.SearchFitness;
import io.tapdb.replica.level.ReportedLevels;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.peer.StreamAcceptor;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.DataMetrics;
import io.tapdb.replica.sync.Progress;
import io.tapdb.replica.sync.RecoveryHistory;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A node's membership in its set, as commands see it. Thread-safe; no method blocks, and answers
 * come on any thread.
 */
public interface Membership {
  /** Why a node that {@link #isBackup} refuses a write. */
  String READ_ONLY = "this node shows a backup that was restored with --read-only";

  /** Whether the node was started as a member of a set; otherwise it stays standalone. */
  boolean isInSet();

  /**
   * For a standalone node, the set that its data belong to, empty if none. The oplog of such a node
   * must not be extended outside of that set.
   */
  default String formerSet() {
    return "";
  }

  /** Whether the data are a read-only backup; {@link #formerSet} is its name then. */
  default boolean isBackup() {
    return false;
  }

  /** Accepts the streams that other members open. */
  default StreamAcceptor streams() {
    return StreamAcceptor.NONE;
  }

  /** The initial sync and the rollbacks since the process started. */
  default RecoveryHistory recoveryHistory() {
    return RecoveryHistory.NONE;
  }

  /** The current view of the set. */
  SetView view();

  /** The progress of all members, and the commit point. */
  Progress progress();

  /** Replication counters; all 0 for a standalone node. */
  default DataMetrics replicationMetrics() {
    return new DataMetrics();
  }

  /** What has been measured of the network from another member. */
  default Optional<Line> line(HostPort from) {
    return Optional.empty();
  }

  /** What its search indexes make this member fit for, as of the last review. */
  default SearchWatch.Status searchStatus() {
    return SearchWatch.Status.FIT;
  }

  /** The part that this member may take in its set now. */
  default Role role() {
    return Role.FULL;
  }

  /** Takes a new look at the search indexes; called several times a second. */
  default void reviewSearch() {}

  /** What a driver should do with a search that has failed for the files of that index. */
  default SearchFitness.Retry searchRetry(String indexId, SearchFitness.Reach reach) {
    return SearchFitness.Retry.NEVER;
  }

  /** Changes with every rollback of this member; starts at 1. */
  int rollbackId();

  /** Whether a majority of the voters has installed the current configuration. */
  boolean isConfigCommitted();

  /**
   * Runs the task once when {@link SetView#counter} differs from the given one; at once if it
   * already does.
   */
  void whenChanged(long counter, Runnable task);

  /** Removes a task that waits for a change. */
  void forget(Runnable task);

  /**
   * Submits an operator request to the election core.
   *
   * @param event creates the event for the token it is given
   */
  void ask(LongFunction<Event> event, AdminReply answer);

  void heartbeat(HeartbeatRequest request, Consumer<HeartbeatReply> reply);

  void vote(VoteMessage question, Consumer<VoteReply> reply);

  /** The members that this node was started with. */
  default MemberList listed() {
    return MemberList.NONE;
  }

  /** What keeps this node from the set of its list of members; empty if nothing is known to. */
  default String whyUnformed() {
    return "";
  }

  /**
   * Why this node has a configuration, but does not know which of its members it is; empty if it
   * knows that, knows that it is none of them, or has no configuration.
   */
  default String whyUnplaced() {
    return "";
  }

  /** Answers a node that looks for its set. */
  default void describe(Consumer<NodeReport> reply) {
    throw new TapdbException(ErrorCode.NO_REPLICATION_ENABLED, "not running with --replSet");
  }

  /**
   * Initiates a set with this node as its first member.
   *
   * @param config null for the default: this node alone
   */
  void initiate(SetConfig config, AdminReply answer);

  /**
   * Changes the configuration and waits until a majority of the new one has installed it.
   *
   * @param maxTimeMillis how long to wait, 0 for no limit; the change is not undone when the wait
   *     times out
   */
  void reconfigure(SetConfig config, boolean force, long maxTimeMillis, AdminReply answer);

  /** The feature levels that the other members have reported; empty for a standalone node. */
  default ReportedLevels reportedLevels() {
    return new ReportedLevels();
  }

  /**
   * Ensures that all members support a feature level and that from then on no member is added that
   * does not; data of that level may be written after the answer. Fails with the name of a member
   * that does not support it or has not reported its level.
   */
  default void requireLevel(int level, AdminReply answer) {
    answer.done("");
  }

  /** Stops taking part in the set, because the node is about to close. */
  default void close() {}

  /** Sends {@code hello} to a host and reports whether it answered in time. */
  void testConnection(HostPort host, long timeoutMillis, AdminReply answer);

  /**
   * Uses that member as sync source until it is no longer suitable; answers with the previous one.
   */
  void syncFrom(HostPort source, AdminReply answer);

  /** Begins to replace the data by those of another member, and answers with its address. */
  default void resync(ResyncSource source, AdminReply answer) {
    throw new TapdbException(ErrorCode.NO_REPLICATION_ENABLED, "not running with --replSet");
  }
}
