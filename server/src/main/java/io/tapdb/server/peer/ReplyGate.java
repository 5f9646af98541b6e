// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

/** Decides whether the heap takes a large reply of another node. It does not wait. */
public interface ReplyGate {
  /** For the traffic inside a set, which has a reserve of memory. */
  ReplyGate OPEN = (bytes, isCharged) -> {};

  /**
   * Returns if there is room.
   *
   * @param isCharged whether a memory account has been charged for the reply
   * @throws io.tapdb.document.TapdbException if there is none; the call then fails
   */
  void admit(long bytes, boolean isCharged);
}
