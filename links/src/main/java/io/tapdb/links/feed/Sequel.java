// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.bson.Value;
import java.util.Objects;

/**
 * Predicts the next request of a reader. Its origin and its {@link ReadAhead} both go by this. A
 * wrong prediction wastes bytes, and does no other harm.
 */
final class Sequel {
  private static final Value COMMAND = Value.of("c");

  private Sequel() {}

  /** The request after a round; null if it depends on what the reader makes of the round. */
  static FeedRequest of(FeedRequest request, FeedMessage round) {
    FeedPosition from = request.position();
    boolean endsCopy = round.range() != null && round.position().isCopied();
    boolean isPlain =
        request.copy() == FeedRequest.Copy.DOCUMENTS
            && !request.definitions()
            && !endsCopy
            && !round.definitions().dropped()
            && (from.collection() == null
                || Objects.equals(from.collection(), round.position().collection()))
            && !changesDefinitions(round);
    return isPlain ? at(request, round.position()) : null;
  }

  /** The same if only the end of the round is known, and that it has a sequel. */
  static FeedRequest at(FeedRequest request, FeedPosition reached) {
    return request.at(reached).current(false);
  }

  private static boolean changesDefinitions(FeedMessage round) {
    return round.entries().stream()
        .flatMap(entry -> entry.operations().stream())
        .anyMatch(operation -> operation.get("op").sameBytes(COMMAND));
  }

  /** Whether the origin had something for the next round when it built this one. */
  static boolean isWaiting(FeedMessage round) {
    FeedPosition reached = round.position();
    return !round.isAtCommitPoint() || (round.range() != null && !reached.isCopied());
  }

  /** Whether two requests of one reader get the same answer, whatever they say about the reader. */
  static boolean isSame(FeedRequest one, FeedRequest other) {
    return one.position().equals(other.position())
        && one.by(FeedReader.UNNAMED).toDoc().sameBytes(other.by(FeedReader.UNNAMED).toDoc());
  }
}
