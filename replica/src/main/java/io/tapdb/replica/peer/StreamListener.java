// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.peer;

/**
 * Receives the messages of a stream: one call at a time, in order, on any thread. That may be a
 * network thread that serves other connections too, so slow work and disk access belong on another
 * thread.
 */
public interface StreamListener {
  /** Called for each message; the listener owns the bytes. */
  void message(byte[] bytes);

  /** Called now and then while a message takes long to arrive, as long as its bytes move. */
  default void arriving() {}

  /**
   * The other side closed the stream, or it broke; no call follows.
   *
   * @param reason for the log
   */
  void ended(String reason);
}
