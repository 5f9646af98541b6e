// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

/** Something that a request can wait for in {@link WaitingRequests}, such as a new oplog entry. */
public interface Signal {
  /** Never comes. */
  Signal NONE = callback -> () -> {};

  /**
   * Calls back once when there may be something new, perhaps at once, on any thread; the callback
   * must be fast. What was there before the call does not count: register first, then look.
   *
   * @return removes the callback
   */
  Runnable await(Runnable callback);
}
