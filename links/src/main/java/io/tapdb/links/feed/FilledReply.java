// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Fills a reply at the origin, up to its reader's budget, with the rounds that the reader would ask
 * for next. Each is a {@link Feed} of its own. Whatever stands in the way of one only ends the
 * reply: the reader meets it when it asks for that round.
 */
final class FilledReply {
  /** The reader hears nothing meanwhile, and gives a silent member three seconds. */
  private static final long BUILD_NANOS = 500_000_000;

  /** Outlasts the moments in which no round can be built. */
  private static final long WAIT_MILLIS = 20;

  private final Feeds feeds;
  private final FeedContext context;
  private final Feed.Caller caller;
  private final long budget;
  private final Consumer<DocWriter> send;
  private final long deadline;
  private final List<Doc> following = new ArrayList<>();
  private DocWriter first;
  private long bytes;

  /** Where the next reply will begin; null if none is waiting, or that depends on the reader. */
  private FeedPosition onward;

  FilledReply(
      Feeds feeds, FeedContext context, Feed.Caller caller, long budget, Consumer<DocWriter> send) {
    this.feeds = feeds;
    this.context = context;
    this.caller = caller;
    this.budget = budget;
    this.send = send;
    this.deadline = context.ports().clock().nanos() + BUILD_NANOS;
  }

  /** Begins with the round that was asked for; on a worker. */
  void begin(FeedRequest request, FeedMessage round) {
    first = round.toReply();
    goOn(request, round, first.size());
  }

  private void goOn(FeedRequest request, FeedMessage round, int size) {
    bytes += size;
    boolean hasMore = Sequel.isWaiting(round) && !round.position().equals(request.position());
    FeedRequest next = hasMore ? Sequel.of(request, round) : null;
    onward = next == null ? null : next.position();
    if (next == null || bytes + size > budget || context.ports().clock().nanos() >= deadline) {
      end();
    } else {
      context.ports().workers().execute(() -> build(next.waiting(WAIT_MILLIS)));
    }
  }

  private void build(FeedRequest request) {
    Feed.Caller own =
        new Feed.Caller(
            caller.operation(),
            caller.user(),
            caller.privileges(),
            round -> guarded(() -> add(request, round)),
            this::failed);
    new Feed(feeds, context, request, own).look();
  }

  private void add(FeedRequest request, FeedMessage round) {
    Doc encoded = round.toReply().build();
    // it is in memory twice when the reply is written
    if (bytes + encoded.length() <= budget
        && caller.operation().memory().tryGrowSparingly(2L * encoded.length())) {
      following.add(encoded);
      goOn(request, round, encoded.length());
    } else {
      end();
    }
  }

  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException failure) {
      failed(failure);
    }
  }

  private void failed(RuntimeException failure) {
    if (failure instanceof TapdbException) {
      end();
    } else {
      caller.failed().accept(failure);
    }
  }

  private void end() {
    try {
      send.accept(fields());
    } catch (RuntimeException failure) {
      caller.failed().accept(failure);
    }
  }

  private DocWriter fields() {
    try {
      return FeedReply.write(first, following, onward);
    } catch (TapdbException noRoomInHeap) {
      return first;
    }
  }
}
