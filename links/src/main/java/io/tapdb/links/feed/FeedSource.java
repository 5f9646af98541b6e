// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.TapdbException;
import io.tapdb.engine.admission.HeapShortage;
import io.tapdb.replica.peer.Line;
import java.util.Optional;

/** Where a reader gets the rounds of a feed. Thread-safe; no method blocks. */
public interface FeedSource extends AutoCloseable {
  /** Gets the outcome of a request, on any thread; must not block. */
  interface Listener {
    /** Ends the request. */
    void received(FeedMessage message);

    /** Ends the request: the origin has refused it, and another member would do the same. */
    void refused(TapdbException why);

    /**
     * Ends the request: a reply of so many bytes was dropped, since the heap had no room. The
     * sources of {@link Feeds} wait for memory instead.
     */
    default void foundNoRoom(long bytes) {
      refused(HeapShortage.refusal(bytes));
    }

    /** Whether memory is reserved for a reply of that size. */
    default boolean isCharged(long bytes) {
      return false;
    }

    /** No member has answered so far; the request goes on. */
    default void silent(String reason) {}

    /** The origin answers, but its round has to wait for memory here; the request goes on. */
    default void waitsForMemory() {}

    /** Whoever carries the round says that it is on its way; the request goes on. */
    default void isUnderWay() {}
  }

  /** Asks for one round, until there is an answer or the source is closed. One at a time. */
  void ask(FeedRequest request, Listener listener);

  /** Says that the reader is done with its last round, and will not simply ask for the next. */
  default void release() {}

  /** The line from the origin; empty inside a set, and until it has been measured. */
  default Optional<Line> line() {
    return Optional.empty();
  }

  /** Gives up the request in progress; its listener may still be called once. */
  @Override
  void close();
}
