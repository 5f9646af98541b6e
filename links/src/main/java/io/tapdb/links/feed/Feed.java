// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.admission.HeapShortage;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.changestream.WaitingRequests;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.RunningOperation;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * One request at the origin. It builds batches with {@link FeedBatchBuilder} until one has news for
 * the reader or the deadline has passed, and waits in between without occupying a thread.
 */
public final class Feed {
  /**
   * The pause after a batch that found only entries of others, so that many are read at once. It
   * grows to about 30 ms while that goes on, which keeps quiet feeds cheap in a busy set.
   */
  private static final long GATHER_MILLIS = 5;

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Feeds feeds;
  private final FeedContext context;
  private final FeedRequest asked;
  private final Caller caller;
  private final long deadline;
  private FeedPosition position;
  private int passed;
  private int pauses;

  /**
   * The request that a feed answers, and where its outcome goes. Exactly one of the last two is
   * called, once, on a worker.
   *
   * @param user whose share of the rows of readers it takes; empty if nothing limits that
   * @param privileges throws if the caller may not read that collection
   */
  public record Caller(
      RunningOperation operation,
      String user,
      Consumer<Namespace> privileges,
      Consumer<FeedMessage> answered,
      Consumer<RuntimeException> failed) {
    Caller answering(Consumer<FeedMessage> other) {
      return new Caller(operation, user, privileges, other, failed);
    }
  }

  Feed(Feeds feeds, FeedContext context, FeedRequest asked, Caller caller) {
    this.feeds = feeds;
    this.context = context;
    this.asked = asked;
    this.caller = caller;
    this.position = asked.position();
    this.deadline = context.ports().clock().nanos() + asked.waitMillis() * NANOS_PER_MILLI;
  }

  /** Looks for something to send; on a worker. */
  void look() {
    WaitingRequests.Wait wait =
        context.waiting().begin(caller.operation(), deadline, feeds.entries(), this::look);
    FeedMessage[] answer = new FeedMessage[1];
    Runnable answering =
        () -> Preemption.serve(caller::operation, () -> answer[0] = tryAnswer(wait));
    try {
      caller.operation().checkForInterrupt();
      if (!isReadable() || !context.data().use(answering)) {
        throw NodeData.dataUnavailable();
      }
    } catch (RuntimeException failure) {
      wait.cancel();
      caller.failed().accept(failure);
      return;
    }
    if (answer[0] != null) {
      wait.cancel();
      caller.answered().accept(answer[0]);
    }
  }

  private boolean isReadable() {
    return !context.member().isInSet() || context.member().view().isReadable();
  }

  /** The answer, or null if another look is arranged. */
  private FeedMessage tryAnswer(WaitingRequests.Wait wait) {
    feeds.entries().keepTail();
    FeedBatchBuilder builder = new FeedBatchBuilder(context, feeds, asked.at(position), caller);
    FeedMessage message = build(builder);
    boolean late = context.ports().clock().nanos() >= deadline;
    if (message != null) {
      passed += message.passed();
      if (late || hasNews(message)) {
        return message.withPassed(passed);
      }
      position = message.position();
    } else if (late) {
      throw new TapdbException(
          ErrorCode.NOT_PRIMARY_OR_SECONDARY,
          "this member has not come as far as the reader; try another member");
    }
    if (builder.shouldRetry() || (message != null && message.passed() > 0)) {
      wait.cancel();
      context
          .ports()
          .workers()
          .schedule(GATHER_MILLIS + (builder.shouldRetry() ? 0 : pauses++ / 2), this::look);
    } else {
      wait.park();
    }
    return null;
  }

  private static FeedMessage build(FeedBatchBuilder builder) {
    try {
      return builder.build();
    } catch (TapdbException refused) {
      // readers ask again after this code, and do not count a failure
      throw HeapShortage.is(refused)
          ? new TapdbException(ErrorCode.ADMISSION_QUEUE_OVERFLOW, refused.getMessage())
          : refused;
    } catch (IOException failed) {
      // also when old files of the oplog are closed while they are read
      throw new TapdbException(
          ErrorCode.NOT_PRIMARY_OR_SECONDARY,
          "this member cannot read its oplog: " + failed.getMessage());
    }
  }

  private boolean hasNews(FeedMessage message) {
    FeedPosition from = asked.position();
    return !message.entries().isEmpty()
        || message.range() != null
        || message.exactFrom() != 0
        || asked.definitions()
        || !Objects.equals(message.position().collection(), from.collection())
        || (from.after().equals(OpTime.NULL) && !message.position().after().equals(OpTime.NULL));
  }
}
