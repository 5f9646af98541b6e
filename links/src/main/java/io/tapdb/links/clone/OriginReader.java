// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.clone;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.TransientError;
import io.tapdb.links.feed.FeedMessage;
import io.tapdb.links.feed.FeedRequest;
import io.tapdb.links.feed.FeedSource;
import io.tapdb.links.feed.LineLoad;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.port.NodeClock;
import java.util.function.Consumer;

/** Asks a feed for rounds, and gives up on an origin that stays silent: a clone has to end. */
final class OriginReader {
  private static final long FIRST_SECONDS = 30;
  private static final long LATER_SECONDS = 120;
  private static final long WAIT_MILLIS = 100;
  private static final String NO_ANSWER = "no answer";

  private final FeedSource source;
  private final NodeClock clock;
  private final String origin;
  private volatile long timeoutSeconds = FIRST_SECONDS;
  private volatile long askedNanos;
  private volatile String silence;

  OriginReader(FeedSource source, NodeClock clock, String origin) {
    this.source = source;
    this.clock = clock;
    this.origin = origin;
  }

  /** Asks for one round; the answer comes on any thread. */
  void ask(FeedRequest request, Consumer<FeedMessage> received, Consumer<TapdbException> refused) {
    askedNanos = clock.nanos();
    silence = NO_ANSWER;
    source.ask(
        // later rounds continue the first, so only that can be out of date
        request.waiting(WAIT_MILLIS).current(request.position().after().equals(OpTime.NULL)),
        new FeedSource.Listener() {
          @Override
          public void received(FeedMessage message) {
            silence = null;
            timeoutSeconds = LATER_SECONDS;
            received.accept(message);
          }

          @Override
          public void refused(TapdbException why) {
            silence = null;
            // the code of a member that has lost the lead would be taken for this node's
            refused.accept(
                new TapdbException(
                    TransientError.STEP_DOWN.has(why) ? ErrorCode.OPERATION_FAILED : why.code(),
                    "cannot read " + origin + ": " + why.getMessage()));
          }

          @Override
          public void silent(String reason) {
            silence = reason;
          }

          @Override
          public void waitsForMemory() {
            askedNanos = clock.nanos();
          }

          @Override
          public void isUnderWay() {
            askedNanos = clock.nanos();
          }
        });
  }

  /** Throws if a request has been unanswered for too long, and its answer is not arriving. */
  void checkTimeout() {
    String reason = silence;
    if (reason != null && isArriving(!reason.equals(NO_ANSWER))) {
      askedNanos = clock.nanos();
    }
    if (reason != null && clock.nanos() - askedNanos > timeoutSeconds * 1_000_000_000) {
      throw new TapdbException(
          ErrorCode.HOST_UNREACHABLE,
          origin + " has not answered for " + timeoutSeconds + " s: " + reason);
    }
  }

  private boolean isArriving(boolean hasFailed) {
    return source.line().filter(line -> LineLoad.carriesAnswer(line, hasFailed)).isPresent();
  }

  void close() {
    source.close();
  }
}
