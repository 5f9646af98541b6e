// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.write.CommitLane;
import io.tapdb.engine.write.EntryTimer;
import io.tapdb.engine.write.ParsedLogEntry;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.engine.write.WriteTask;
import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Whether this node writes the replicated data itself, in the term in which it is primary, or
 * applies another node's entries. A new node begins as a follower. Thread-safe; the latest request
 * wins.
 */
public final class ReplicationRole {
  private final CommitLane lane;
  private final Consumer<String> databaseGone;

  /**
   * Creates the role of a node.
   *
   * @param databaseGone called with the name of each database that another node has dropped
   */
  ReplicationRole(DataSet replicated, Consumer<String> databaseGone) {
    this.lane = replicated.lane();
    this.databaseGone = databaseGone;
  }

  /** Accepts writes in that term immediately; for a standalone node. */
  public void lead(long term) {
    lane.lead(term);
  }

  /**
   * Accepts writes in that term once everything submitted before has been applied. The first entry
   * of the term is a no-op message.
   *
   * @param message its content
   * @param listener receives the optime of that entry; fails if {@link #follow} or another {@code
   *     lead} has been called meanwhile, or if there is no room
   */
  public void lead(long term, Doc message, WriteListener<OpTime> listener) {
    lane.lead(term, noop(message), withOpTime(listener));
  }

  /**
   * Stops accepting writes: waiting ones fail with {@link
   * ErrorCode#INTERRUPTED_DUE_TO_REPL_STATE_CHANGE}, later ones with {@link
   * ErrorCode#NOT_WRITABLE_PRIMARY}.
   *
   * @param last called with the last entry when writing has stopped, which is soon
   */
  public void follow(Consumer<OpTime> last) {
    lane.follow(last);
  }

  /**
   * Refuses writes with that error; for a member of a set that was started without {@code
   * --replSet}.
   */
  public void refuseWrites(ErrorCode code, String why) {
    lane.refuse(code, why);
  }

  /**
   * Makes writes wait while this node hands over to another one, until {@link #follow} or {@link
   * #resumeWrites}.
   *
   * @param last called with the last entry before the pause
   */
  public void pause(Consumer<OpTime> last) {
    lane.pause(last);
  }

  /** Resumes writes after a pause. */
  public void resumeWrites() {
    lane.endPause();
  }

  /** Logs a no-op message if this node is primary; the listener receives its optime. */
  public void writeNoop(Doc message, WriteListener<OpTime> listener) {
    lane.submit(noop(message), false, withOpTime(listener));
  }

  /**
   * Applies entries from another node in order. Each DDL operation, and all entries between two of
   * them, become visible at once. Further batches may be submitted before this one is done; they
   * are queued while memory is short.
   *
   * @param timer called with the time that each entry takes
   * @param listener receives the last optime when it is visible to readers; fails if the engine is
   *     closed first
   */
  public void apply(
      List<ParsedLogEntry> entries, EntryTimer timer, WriteListener<OpTime> listener) {
    List<String> gone =
        entries.stream().map(ParsedLogEntry::droppedDatabase).filter(Objects::nonNull).toList();
    lane.apply(entries, timer, gone.isEmpty() ? listener : telling(gone, listener));
  }

  private WriteListener<OpTime> telling(List<String> gone, WriteListener<OpTime> listener) {
    return listener.afterStep(
        (last, at) -> {
          gone.forEach(databaseGone);
          listener.committed(last, at);
        });
  }

  /** The same without timing the entries. */
  public void apply(List<ParsedLogEntry> entries, WriteListener<OpTime> listener) {
    lane.apply(entries, EntryTimer.NONE, listener);
  }

  /** Advances the clock, so that everything this node writes from now on has a later timestamp. */
  public void advanceClock(long timestamp) {
    lane.advanceClock(timestamp);
  }

  private static WriteTask<Boolean> noop(Doc message) {
    return view -> {
      PlanBuilder plan = new PlanBuilder(view);
      plan.noop(message);
      return new WriteTask.Planned<>(plan.build(), true);
    };
  }

  private static WriteListener<Boolean> withOpTime(WriteListener<OpTime> listener) {
    return listener.afterStep((written, at) -> listener.committed(at, at));
  }
}
