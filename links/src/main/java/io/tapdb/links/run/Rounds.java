// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.run;

import io.tapdb.document.TapdbException;
import io.tapdb.links.feed.FeedMessage;
import io.tapdb.links.feed.FeedRequest;
import io.tapdb.links.feed.FeedSource;
import io.tapdb.replica.peer.Line;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A link's requests to its origin: one at a time, and at most one answer that waits. */
final class Rounds {
  /**
   * The outcome of a request.
   *
   * @param round null if the origin has refused
   */
  record Answer(FeedRequest request, FeedMessage round, TapdbException refusal) {}

  private final Supplier<FeedSource> connect;
  private final LinkExecutor executor;
  private final LinkPulse pulse;
  private volatile FeedSource source;
  private boolean isAsking;
  private Answer ready;
  private Consumer<Answer> taker;

  Rounds(Supplier<FeedSource> connect, LinkExecutor executor, LinkPulse pulse) {
    this.connect = connect;
    this.executor = executor;
    this.pulse = pulse;
  }

  void ask(FeedRequest request) {
    if (source == null) {
      source = connect.get();
    }
    isAsking = true;
    pulse.asked();
    Consumer<Answer> arrived = executor.later(this::arrived);
    source.ask(
        request,
        new FeedSource.Listener() {
          @Override
          public void received(FeedMessage round) {
            pulse.answered();
            arrived.accept(new Answer(request, round, null));
          }

          @Override
          public void refused(TapdbException why) {
            pulse.refused();
            arrived.accept(new Answer(request, null, why));
          }

          @Override
          public void silent(String reason) {
            pulse.silent(reason);
          }

          @Override
          public void waitsForMemory() {
            pulse.answered();
            pulse.asked();
          }
        });
  }

  private void arrived(Answer answer) {
    isAsking = false;
    ready = answer;
    if (taker != null) {
      take(taker);
    }
  }

  /** Whether an answer is coming, or has not been taken yet. */
  boolean isAhead() {
    return isAsking || ready != null;
  }

  /** Passes on the answer to the last request, now or when it has come. */
  void take(Consumer<Answer> then) {
    Answer answer = ready;
    ready = null;
    taker = answer == null ? then : null;
    if (answer != null) {
      then.accept(answer);
    }
  }

  /** The line from the origin; from any thread. */
  Optional<Line> line() {
    FeedSource open = source;
    return open == null ? Optional.empty() : open.line();
  }

  /** Forgets the request and its answer. */
  void drop() {
    if (isAsking) {
      close();
    } else if (source != null) {
      source.release();
    }
    ready = null;
    taker = null;
  }

  void close() {
    if (source != null) {
      source.close();
    }
    source = null;
    isAsking = false;
  }
}
