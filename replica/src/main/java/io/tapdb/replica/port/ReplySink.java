// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.bson.Doc;

/** Receives the single reply to a request; called on any thread and must not block. */
public interface ReplySink {
  /** Takes a reply that may be replaced by an error if there is no memory to send it. */
  void reply(Doc reply);

  /** Takes a reply that no error may replace, such as that of a write, which has had its effect. */
  default void replyInAnyCase(Doc reply) {
    reply(reply);
  }

  /** Closes the connection instead of replying; for fail points. */
  default void closeConnection() {
    throw new IllegalStateException("this front end cannot close connections");
  }
}
