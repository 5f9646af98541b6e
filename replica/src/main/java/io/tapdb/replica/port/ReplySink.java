// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.request.ReplyRoom;

/** Receives the single reply to a request; called on any thread and must not block. */
public interface ReplySink {
  /** Takes a reply that may be replaced by an error if there is no memory to send it. */
  void reply(Doc reply);

  /** Takes a reply that no error may replace, such as that of a write, which has had its effect. */
  default void replyInAnyCase(Doc reply) {
    reply(reply);
  }

  /** The room for a reply that an error may replace. */
  default ReplyRoom room() {
    return ReplyRoom.UNLIMITED;
  }

  /** Whether a reply to the same client has just found no room, and would still find none. */
  default boolean isCongested() {
    return false;
  }

  /** Closes the connection instead of replying; for fail points. */
  default void closeConnection() {
    throw new IllegalStateException("this front end cannot close connections");
  }
}
