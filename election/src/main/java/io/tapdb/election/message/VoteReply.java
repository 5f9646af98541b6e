// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.message;

import io.tapdb.oplog.OpTime;
import org.bson.BsonDocument;

/**
 * A voter's answer to a candidate.
 *
 * @param term the highest term that the voter has seen
 * @param reason why not, empty if granted
 * @param votesBy the entry with which it has compared the candidate's last one; {@link OpTime#NULL}
 *     in a refusal, and from versions before 0.10.0
 */
public record VoteReply(long term, boolean granted, String reason, OpTime votesBy) {
  /** An answer that names no entry. */
  public VoteReply(long term, boolean granted, String reason) {
    this(term, granted, reason, OpTime.NULL);
  }

  /**
   * Reads a reply.
   *
   * @throws MessageException if the document is not a valid reply
   */
  public static VoteReply parse(BsonDocument document) {
    MessageFields fields = new MessageFields(document);
    return new VoteReply(
        fields.int64("term"),
        fields.bool("voteGranted"),
        fields.text("reason", ""),
        fields.opTime("votesBy"));
  }

  /** The document to send; the caller adds {@code ok}. */
  public BsonDocument toBson() {
    return MessageFields.empty()
        .put("term", term)
        .put("voteGranted", granted)
        .put("reason", reason)
        .putIfAny("votesBy", votesBy)
        .document();
  }
}
