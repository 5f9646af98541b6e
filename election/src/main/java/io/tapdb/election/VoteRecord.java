// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election;

import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;

/**
 * The last vote of a member, which must survive a crash so that it never votes twice in a term.
 *
 * @param term the term of the vote; -1 if there was none
 * @param candidateIndex the candidate's index in the configuration. It is stored for people who
 *     read the record, since indexes change with the configuration. It is -1 for an abstention, and
 *     -2 if the member may have voted in later terms too; versions before 0.10.0 ignore that
 */
public record VoteRecord(long term, int candidateIndex) {
  /** The record of a member that never voted. */
  public static final VoteRecord NONE = new VoteRecord(-1, -1);

  private static final int FORGOTTEN = -2;

  /** The record of a member that gives no vote in that term. */
  public static VoteRecord abstention(long term) {
    return new VoteRecord(term, NONE.candidateIndex());
  }

  /** This record, with the mark of a member whose disk is empty or was set back. */
  public VoteRecord forgotten() {
    return new VoteRecord(term, FORGOTTEN);
  }

  public boolean isForgotten() {
    return candidateIndex == FORGOTTEN;
  }

  /** Reads a stored record. A missing number means damage, not that there was no vote. */
  public static VoteRecord parse(BsonDocument document) {
    if (!document.isNumber("term") || !document.isNumber("candidateIndex")) {
      throw new IllegalStateException("the record of the last vote is damaged: " + document);
    }
    return new VoteRecord(
        document.getNumber("term").longValue(), document.getNumber("candidateIndex").intValue());
  }

  public BsonDocument toBson() {
    return new BsonDocument("term", new BsonInt64(term))
        .append("candidateIndex", new BsonInt32(candidateIndex));
  }
}
