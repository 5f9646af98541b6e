// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import org.bson.BsonDocument;

/**
 * A write that took effect but was not acknowledged as its write concern requires.
 *
 * <p>It is not undone and may still reach the other members.
 */
public final class TapWriteConcernException extends TapCommandException {
  private static final long serialVersionUID = 1L;

  private final transient TapWriteResult result;

  /**
   * Creates the exception from a reply.
   *
   * @param error the server's {@code writeConcernError}
   * @param result the result of the write, or null if the command did not write documents
   * @param reply the whole reply
   */
  public TapWriteConcernException(BsonDocument error, TapWriteResult result, BsonDocument reply) {
    super(error, reply);

    this.result = result;
  }

  /** Returns the details, such as {@code wtimeout} and the write concern. */
  @Override
  public BsonDocument errInfo() {
    return super.errInfo();
  }

  /** Returns the result of the write, or null if the command did not write documents. */
  public TapWriteResult result() {
    return result;
  }
}
