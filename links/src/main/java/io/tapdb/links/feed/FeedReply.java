// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.Fields;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.peer.Peers;
import java.util.List;
import java.util.Optional;

/**
 * A reply of an origin: the round that was asked for and, if the command had a {@link #BUDGET},
 * those that follow it. These stay encoded until their turn, so they take no more than their bytes.
 *
 * @param last the round that ends the reply, which may be the first
 * @param bytes the size of the reply
 */
public record FeedReply(FeedMessage first, List<Doc> following, FeedMessage last, long bytes) {
  /** The optional field of a command that says up to how many bytes its reply may be filled. */
  static final String BUDGET = "budget";

  /** Half of the largest message. */
  static final long MAX_BUDGET = 32 << 20;

  private static final String FOLLOWING = "following";

  /** Room for the name of a round in its array, and for the fields that end every reply. */
  private static final int FRAME_BYTES = 16;

  private static final int END_BYTES = 1024;

  /**
   * The budget of a command; 0 if it has none.
   *
   * @throws TapdbException if it is malformed
   */
  public static long budgetIn(Doc command) {
    Fields fields = FeedFormat.fields(command);
    return fields.has(BUDGET) ? Math.min(fields.count(BUDGET), MAX_BUDGET) : 0;
  }

  /** Where a reply that begins with this preface will end; empty if that is unreadable. */
  static Optional<FeedPosition> endIn(Doc preface) {
    try {
      return Optional.of(RequestFormat.position(FeedFormat.fields(preface)));
    } catch (TapdbException malformed) {
      return Optional.empty();
    }
  }

  /**
   * Adds rounds to the fields of the first.
   *
   * @param onward the end of the last round, if the reader may ask on from there at once; else null
   */
  static DocWriter write(DocWriter first, List<Doc> following, FeedPosition onward) {
    if (onward != null) {
      RequestFormat.write(onward, first.open(Peers.PREFACE));
      first.close();
    }
    if (following.isEmpty()) {
      return first;
    }
    int bytes = following.stream().mapToInt(round -> round.length() + FRAME_BYTES).sum();
    return first.ensureCapacity(bytes + END_BYTES).putDocs(FOLLOWING, following);
  }

  /**
   * Reads a successful reply.
   *
   * @throws TapdbException as {@link FeedMessage#parse} does
   */
  static FeedReply parse(Doc reply) {
    Fields fields = FeedFormat.fields(reply);
    List<Doc> following = fields.has(FOLLOWING) ? fields.docs(FOLLOWING) : List.of();
    if (following.isEmpty()) {
      FeedMessage only = FeedMessage.parse(reply);
      return new FeedReply(only, following, only, reply.length());
    }
    return new FeedReply(
        FeedMessage.parse(reply.without(FOLLOWING)),
        following,
        FeedMessage.parse(following.getLast()),
        reply.length());
  }

  int rounds() {
    return 1 + following.size();
  }

  /**
   * A round that does not keep the others in memory.
   *
   * @throws TapdbException if it is malformed
   */
  FeedMessage round(int index) {
    return index == 0 ? first : FeedMessage.parse(following.get(index - 1).detached());
  }
}
