// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.config.HostPort;
import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.Position;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.fitness.FileHealth;
import io.tapdb.replica.fitness.ResyncSource;
import io.tapdb.replica.peer.StreamAcceptor;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.SetView;
import java.util.List;

/**
 * Moves the data of a member. The member calls it on its serial executor, and it reports through
 * {@link DataEvents} from any thread: LogMoved, ProgressSeen, PrimaryReported, TermSeen,
 * DataStateChanged, SyncSourceChanged, CaughtUp, Drained, NoopWritten.
 *
 * <p>At any time it is in one of these modes: idle (no configuration, arbiter, removed), follow,
 * catch up, drain, lead, roll back, initial sync. A new order replaces the previous one.
 */
public interface DataPlane extends StreamAcceptor {
  /** The view of the set changed: configuration, term, or the state of a member. */
  void updateView(SetView view);

  /**
   * Sets the member's term; called before the core handles a vote request of that term that is not
   * a dry run. From here on, progress reports carry this term.
   */
  void enterTerm(long term);

  /**
   * The current end of the oplog. A vote must be based on this value, read after {@link
   * #enterTerm}: it then includes everything that was reported in an earlier term.
   */
  LogPositions oplogPositions();

  /** The state of the files; it holds for the {@link #oplogPositions} read before. */
  default FileHealth fileHealth() {
    return FileHealth.INTACT;
  }

  /** Replicates from a suitable sync source; the oplog accepts no writes of users. */
  void follow(long term);

  /** Does nothing with the data: not in a set yet, an arbiter, or removed. */
  void idle();

  /** Fetches entries up to the target from one of these members, and nothing else. */
  void catchUp(long term, OpTime target, List<Integer> sourceIds);

  /** Stops fetching and applies what has been fetched. */
  void drain(long term);

  /** Opens the oplog for writes of that term and writes the term's first entry. */
  void lead(long term);

  /** Blocks users' writes, or resumes them. */
  void holdWrites(boolean held);

  /** Closes the oplog for writes of that term; waiting writes fail. */
  void stepDown(long term, String reason);

  /** Learns the commit point of another member whose oplog ends in the current term. */
  void commitPointSeen(Position committed);

  /** Uses that member as sync source, if it is suitable, until there is a reason to leave it. */
  void syncFrom(HostPort source, AdminReply answer);

  /** Begins to replace the data by those of another member, and answers with its address. */
  void resync(ResyncSource source, AdminReply answer);

  /**
   * Writes the first entry of a new set, of term 0, after the entries that the node wrote while it
   * was standalone.
   *
   * @param level the highest feature level that all first members are known to support
   * @param durable runs when the entry is durable
   */
  void begin(int level, Runnable durable);

  /** The initial sync and the rollbacks since the process started. */
  default RecoveryHistory recoveryHistory() {
    return RecoveryHistory.NONE;
  }

  /** Replication counters. */
  DataMetrics metrics();

  /** Stops all work permanently, before the node closes. */
  void close();
}
