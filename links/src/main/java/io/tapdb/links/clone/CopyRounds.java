// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.clone;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.follow.OriginBatch;
import io.tapdb.engine.follow.TaskOutcome;
import io.tapdb.engine.link.FailedChange;
import io.tapdb.engine.link.LinkPosition;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.links.feed.FeedCollection;
import io.tapdb.links.feed.FeedMessage;
import io.tapdb.links.feed.FeedPosition;
import io.tapdb.links.run.Batches;
import io.tapdb.oplog.OpTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Writes the rounds of a feed to the collection of a clone until that is the origin's as of one
 * entry. The next round is fetched while one is written, so at most two are in memory.
 *
 * <p>All methods run on the clone's serial executor.
 */
final class CopyRounds {
  /** How many rounds may be written that a majority does not have yet. */
  private static final int UNCOMMITTED_ROUNDS = 4;

  private static final long COMMIT_MILLIS = 5000;
  private static final int MAX_PASSES = 4;

  /** The clone as its rounds see it. */
  interface Owner {
    /** Fetches a round, and passes it to {@link #received} or its error to {@link #refused}. */
    void fetch(FeedPosition position);

    /** Gives a new collection the options that its origin has now. */
    void reshape(FeedCollection origin, Runnable then);

    /** Writes one task of a batch. */
    void write(OriginBatch batch, BiConsumer<TaskOutcome, OpTime> then);

    /** Waits until a majority has an entry; says whether that happened in time. */
    void awaitCommit(OpTime entry, long millis, Consumer<Boolean> then);

    /** Begins the copy again over what is there, and then calls {@link #start}. */
    void restart();

    void moved(LinkRow row, FeedCollection origin);

    void copied(LinkRow row, FeedMessage last);

    void failed(TapdbException why);
  }

  private final Owner owner;
  private final Namespace target;
  private final Deque<OpTime> written = new ArrayDeque<>();
  private FeedPosition asked;
  private Runnable waiting;
  private boolean isWriting;
  private boolean isPaced = true;
  private boolean knowsExactFrom;
  private long exactFrom;
  private int passes = 1;

  CopyRounds(Owner owner, Namespace target) {
    this.owner = owner;
    this.target = target;
  }

  static TapdbException rolledBack() {
    return new TapdbException(
        ErrorCode.INTERRUPTED_DUE_TO_REPL_STATE_CHANGE, "the clone was interrupted by a rollback");
  }

  static TapdbException targetDropped(Namespace target) {
    return new TapdbException(
        ErrorCode.NAMESPACE_NOT_FOUND, "the target of the clone was dropped meanwhile: " + target);
  }

  /** Begins with a first round that has been fetched already. */
  void start(FeedMessage first) {
    knowsExactFrom = true;
    asked = FeedPosition.BEGINNING;
    received(first);
  }

  /** Goes on after what a row covers. */
  void start(LinkRow row) {
    ask(Batches.position(row));
  }

  private void ask(FeedPosition position) {
    asked = position;
    owner.fetch(position);
  }

  void received(FeedMessage message) {
    whenIdle(() -> take(message));
  }

  void refused(TapdbException why) {
    boolean fellBehind = why.code() == ErrorCode.CHANGE_STREAM_HISTORY_LOST;
    whenIdle(fellBehind && passes++ < MAX_PASSES ? owner::restart : () -> owner.failed(why));
  }

  private void whenIdle(Runnable step) {
    if (isWriting) {
      waiting = step;
    } else {
      step.run();
    }
  }

  private void take(FeedMessage message) {
    if (message.collection() == null || message.definitions().dropped()) {
      owner.failed(
          new TapdbException(
              ErrorCode.NAMESPACE_NOT_FOUND, "the origin of " + target + " was dropped meanwhile"));
      return;
    }
    // what an earlier primary was sent is at most as new as the origin is now
    long from = knowsExactFrom ? message.exactFrom() : message.origin().committed().timestamp();
    knowsExactFrom = true;
    exactFrom = Long.compareUnsigned(from, exactFrom) > 0 ? from : exactFrom;
    FeedPosition reached = message.position();
    boolean isLast =
        reached.isCopied() && Long.compareUnsigned(reached.after().timestamp(), exactFrom) >= 0;
    OriginBatch batch = Batches.of(new LinkPosition(asked.after(), asked.copied()), message, true);
    isWriting = true;
    // the memory of a large round is reserved until the next request
    if (!isLast && !message.isLarge()) {
      ask(reached);
    }
    owner.reshape(message.collection(), () -> write(batch, message, isLast));
  }

  private void write(OriginBatch batch, FeedMessage round, boolean isLast) {
    owner.write(
        batch,
        (outcome, at) -> {
          switch (outcome.status()) {
            case MORE -> write(batch, round, isLast);
            case DONE -> {
              owner.moved(outcome.row(), round.collection());
              if (isLast) {
                owner.copied(outcome.row(), round);
              } else {
                if (round.isLarge()) {
                  ask(round.position());
                }
                pace(at);
              }
            }
            case FAILED -> owner.failed(failure(outcome.failure()));
            case GONE -> owner.failed(targetDropped(target));
            case GAP, DIFFERS, HALTED -> owner.failed(rolledBack());
          }
        });
  }

  private static TapdbException failure(FailedChange change) {
    ErrorCode code =
        Objects.requireNonNullElse(ErrorCode.of(change.code()), ErrorCode.OPERATION_FAILED);
    String about = change.id().isMissing() ? "" : " (the document with _id " + change.id() + ")";
    return new TapdbException(code, change.reason() + about);
  }

  /** Keeps the other members within reach, unless a majority of them is gone. */
  private void pace(OpTime at) {
    written.add(at);
    OpTime oldest = written.size() > UNCOMMITTED_ROUNDS ? written.remove() : null;
    if (oldest == null || !isPaced) {
      proceed();
      return;
    }
    owner.awaitCommit(
        oldest,
        COMMIT_MILLIS,
        inTime -> {
          isPaced = inTime;
          proceed();
        });
  }

  private void proceed() {
    isWriting = false;
    Runnable step = waiting;
    waiting = null;
    if (step != null) {
      step.run();
    }
  }
}
