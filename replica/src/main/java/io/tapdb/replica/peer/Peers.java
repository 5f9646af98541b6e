// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.peer;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The port to the other members of the set, implemented by the process or by a simulator.
 * Thread-safe; no method blocks.
 */
public interface Peers {
  /** The field of a long reply with a short document that the caller wants before all the rest. */
  String PREFACE = "preface";

  /** The result of probing whether a process still listens. */
  enum Probe {
    /** Both connections were refused at once: nothing listens there any more. */
    REFUSED,
    /** A connection was accepted: a process is running there. */
    ACCEPTED,
    /** Neither: a timeout, no route, or an unknown host name. It proves nothing. */
    UNKNOWN
  }

  /** Receives the outcome of a call: either a reply or a failure, once, on any thread. */
  interface ReplyListener {
    /** The member answered, perhaps with {@code ok: 0}. */
    void replied(Doc reply);

    /**
     * There is no answer and there will be none.
     *
     * @param reason for the log and for {@code lastHeartbeatMessage}
     */
    void failed(String reason);

    /**
     * The reply has begun with this {@link Peers#PREFACE}. It may be left out, and ends nothing.
     */
    default void begun(Doc preface) {}

    /**
     * May be asked while a reply arrives, and must not block. After false the call may fail, so
     * that the rest of the reply stays off the line.
     */
    default boolean isWanted() {
      return true;
    }

    /**
     * Whether a memory account has been charged for a reply of that size, which then need not queue
     * for room in the heap. Must not block.
     */
    default boolean isCharged(long bytes) {
      return false;
    }

    /** A failure that is no fault of the member: its reply of so many bytes had to be dropped. */
    default void foundNoRoom(long bytes, String reason) {
      failed(reason);
    }

    /** A listener made of two callbacks. */
    static ReplyListener of(Consumer<Doc> replied, Consumer<String> failed) {
      return new ReplyListener() {
        @Override
        public void replied(Doc reply) {
          replied.accept(reply);
        }

        @Override
        public void failed(String reason) {
          failed.accept(reason);
        }
      };
    }
  }

  /**
   * Sends a command to the {@code admin} database of another member. A transfer that moves is never
   * given up: the time limit begins again whenever bytes of the reply arrive, or of a message
   * behind which it waits.
   *
   * @param timeoutMillis time limit, including the time to connect
   */
  void call(HostPort to, Doc command, long timeoutMillis, ReplyListener listener);

  /**
   * The same for a heartbeat, a vote or a poll. It does not wait behind other calls and streams,
   * and its time limit is fixed.
   */
  default void callUrgently(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
    call(to, command, timeoutMillis, listener);
  }

  /** What has been measured of the line from that node; empty before the first connection. */
  default Optional<Line> line(HostPort to) {
    return Optional.empty();
  }

  /**
   * Opens a stream to another member. Messages sent before it is established are buffered.
   *
   * @param opening the first message, which says what the stream is for
   * @param listener receives the messages in order, one at a time, and finally the end
   */
  PeerStream open(HostPort to, Doc opening, StreamListener listener);

  /**
   * Opens new connections, 100 ms apart, until two in a row were refused, or one was accepted and
   * is still open shortly afterwards; a connection that was accepted and broke at once proves
   * nothing.
   *
   * @param timeoutMillis after which the answer is {@link Probe#UNKNOWN}
   */
  void probe(HostPort to, long timeoutMillis, Consumer<Probe> result);

  /**
   * Registers the listener that is called when an established connection to a member ends without a
   * goodbye: the first half of the evidence that its process is dead.
   */
  void onLost(Consumer<HostPort> listener);

  /** Keeps connections to these members only, and opens them in advance. */
  void retain(Set<HostPort> members);

  /** The peers of a standalone node: every call fails. */
  @SuppressWarnings("ClassInitializationDeadlock") // nothing else names that class
  Peers NONE = new NoPeers();
}
