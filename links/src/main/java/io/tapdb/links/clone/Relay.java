// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.clone;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.TransientError;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.links.feed.FeedMessage;
import io.tapdb.links.feed.FeedRange;
import io.tapdb.links.feed.FeedRequest;
import io.tapdb.links.feed.FeedSource;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.Workers;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The feed of a clone whose origin only {@code tapdb restore} can reach. The tool keeps asking;
 * each reply may hold a request for the origin, and its next question brings the answer.
 * Thread-safe.
 */
public final class Relay implements FeedSource, Cloner.Outcome, Operation {
  private static final long HOLD_MILLIS = 200;

  /** Longer than the tool takes to find another member of its source. */
  private static final long ABANDONED_NANOS = 120_000_000_000L;

  /** After this long without a question, another restore may take the target. */
  private static final long IDLE_NANOS = 5_000_000_000L;

  private final Membership member;
  private final Workers workers;
  private final NodeClock clock;
  private final RandomGenerator random;
  private final CloneRequest request;
  private final long term;
  private Clone clone;
  private long questionNanos;
  private long round;
  private FeedRequest wanted;
  private Listener listener;
  private Consumer<State> held;
  private Cloned result;
  private TapdbException failure;
  private boolean isCancelled;

  /**
   * What the tool is to know.
   *
   * @param round identifies the request
   * @param wanted null if the clone is busy or has ended
   * @param result null until the clone is complete
   * @param failure null unless it has failed
   */
  public record State(
      long round,
      FeedRequest wanted,
      CloneProgress progress,
      Cloned result,
      TapdbException failure) {}

  Relay(
      Membership member,
      Workers workers,
      NodeClock clock,
      RandomGenerator random,
      CloneRequest request) {
    this.member = member;
    this.workers = workers;
    this.clock = clock;
    this.random = random;
    this.request = request;
    this.term = member.view().term();
    this.questionNanos = clock.nanos();
  }

  CloneRequest request() {
    return request;
  }

  synchronized void serve(Clone served) {
    clone = served;
  }

  /** Passes on the origin's reply to a request, unless that has been answered or given up. */
  public void answer(long answered, Doc reply) {
    Listener waiting;
    synchronized (this) {
      if (wanted == null || answered != round) {
        return;
      }
      waiting = listener;
      wanted = null;
    }
    try {
      waiting.received(parse(reply));
    } catch (TapdbException refused) {
      waiting.refused(refused);
    }
  }

  /** Notes that the tool still carries the reply to a request, which may take long. */
  public void remind(long carried) {
    Listener waiting;
    synchronized (this) {
      waiting = wanted != null && carried == round ? listener : null;
    }
    if (waiting != null) {
      waiting.isUnderWay();
    }
  }

  private static FeedMessage parse(Doc reply) {
    if (reply.get("errmsg").isString()) {
      boolean isLost =
          reply.get("code").sameBytes(Value.of(ErrorCode.CHANGE_STREAM_HISTORY_LOST.code()));
      throw new TapdbException(
          isLost ? ErrorCode.CHANGE_STREAM_HISTORY_LOST : ErrorCode.OPERATION_FAILED,
          reply.get("errmsg").string());
    }
    FeedMessage round = FeedMessage.parse(reply);
    if (!isOrdered(round)) {
      throw new TapdbException(ErrorCode.PROTOCOL_ERROR, "its record ids are out of order");
    }
    return round;
  }

  /** The engine relies on record ids, and these come from a client. */
  private static boolean isOrdered(FeedMessage round) {
    long last = round.range() == null ? 0 : round.range().after();
    for (FeedRange.Row row :
        round.range() == null ? List.<FeedRange.Row>of() : round.range().rows()) {
      if (row.recordId() <= last || row.recordId() > round.range().upTo()) {
        return false;
      }
      last = row.recordId();
    }
    return last < PlanBuilder.FIRST_PROVISIONAL_ID
        && round.entries().stream()
            .flatMap(entry -> entry.operations().stream())
            .map(operation -> operation.get("rid"))
            .allMatch(
                id ->
                    id.type() == BsonTypes.INT64 && id.int64() < PlanBuilder.FIRST_PROVISIONAL_ID);
  }

  /** Reports the state as soon as the tool has something to do, or after a short time. */
  public void poll(Consumer<State> reply) {
    release(null);
    boolean isNews;
    synchronized (this) {
      questionNanos = clock.nanos();
      held = reply;
      isNews = hasEnded() || (wanted != null && !isCancelled);
    }
    if (isNews) {
      release(reply);
    } else {
      workers.schedule(HOLD_MILLIS, () -> release(reply));
    }
  }

  /** Answers the question that is held, if it is that one or none is named. */
  private void release(Consumer<State> which) {
    Consumer<State> reply;
    State state;
    synchronized (this) {
      if (held == null || (which != null && which != held)) {
        return;
      }
      reply = held;
      held = null;
      state = new State(round, wanted, clone.progress(), result, failure);
    }
    reply.accept(state);
  }

  /** Ends the clone, and removes what it has copied. */
  public synchronized void cancel() {
    isCancelled = true;
  }

  synchronized boolean hasEnded() {
    return result != null || failure != null;
  }

  /**
   * Whether the next question has to take the clone up from its row. A result of an earlier term
   * may have been rolled back.
   */
  synchronized boolean isInterrupted() {
    return failure == null
        ? result != null && term != member.view().term()
        : TransientError.STEP_DOWN.has(failure);
  }

  synchronized boolean isIdle() {
    return clock.nanos() - questionNanos > IDLE_NANOS;
  }

  synchronized boolean isAbandoned() {
    return clock.nanos() - questionNanos > ABANDONED_NANOS;
  }

  @Override
  public synchronized void checkForInterrupt() {
    if (isCancelled || isAbandoned()) {
      throw new TapdbException(
          ErrorCode.INTERRUPTED, "the restore into " + request.target() + " was given up");
    }
  }

  @Override
  public void ask(FeedRequest next, Listener answered) {
    synchronized (this) {
      round = random.nextLong();
      wanted = next;
      listener = answered;
    }
    release(null);
  }

  @Override
  public synchronized void close() {
    wanted = null;
  }

  @Override
  public void done(Cloned cloned) {
    synchronized (this) {
      result = cloned;
    }
    release(null);
  }

  @Override
  public void failed(TapdbException why) {
    synchronized (this) {
      failure = why;
    }
    release(null);
  }
}
