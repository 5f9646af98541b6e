// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.TapdbException;
import io.tapdb.document.TransientError;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.Workers;
import java.util.Optional;

/** Reads feeds from another set, from whichever of its members answers. Thread-safe. */
public final class OriginSet {
  /** The fields of a command that say which set it is meant for. */
  public static final String SET_NAME = "setName";

  public static final String SET_ID = "setId";

  private static final long FIRST_PAUSE_MILLIS = 50;
  private static final long LONGEST_PAUSE_MILLIS = 800;

  private final OriginAddress address;
  private final Peers peers;
  private final OriginCalls calls;
  private final Workers workers;
  private final NodeClock clock;
  private final MemberChoice choice;

  /** As {@link FeedSource.Listener}, for a whole reply. */
  interface Listener {
    /** False gives the request up; the listener may still be called once. */
    boolean isWanted();

    /** The reply has begun to arrive, and the origin has more after this position, at its end. */
    void endsAt(FeedPosition position);

    void received(FeedReply reply, long tookNanos);

    void refused(TapdbException why);

    boolean isCharged(long bytes);

    void foundNoRoom(long bytes);

    void silent(String reason);
  }

  OriginSet(OriginAddress address, Peers peers, Workers workers, NodeClock clock) {
    this.address = address;
    this.peers = peers;
    this.calls = new OriginCalls(peers, workers, clock);
    this.workers = workers;
    this.clock = clock;
    this.choice = new MemberChoice(address);
  }

  /**
   * Asks until there is an answer, or none is wanted any more.
   *
   * @param budget the {@link FeedReply#BUDGET} of the first attempt, or 0. The others have none,
   *     since the size of the reply may be why it has failed
   */
  void ask(FeedRequest request, long budget, Listener listener) {
    new Attempts(address.direct() ? request.current(false) : request, listener).send(budget);
  }

  /** The line from the member that is asked. */
  Optional<Line> line() {
    return peers.line(current());
  }

  private synchronized HostPort current() {
    return choice.current();
  }

  private synchronized void answered(FeedOrigin origin) {
    choice.answered(origin, clock.nanos());
  }

  /**
   * The reply to another request may have chosen another member meanwhile, which has not failed.
   */
  private synchronized boolean allFailed(HostPort asked) {
    return asked.equals(choice.current()) && choice.failed(clock.nanos());
  }

  /** The calls for one request, one after the other. */
  private final class Attempts implements Peers.ReplyListener {
    private final FeedRequest request;
    private final Listener listener;
    private HostPort host;
    private long sentNanos;
    private long pauseMillis = FIRST_PAUSE_MILLIS;

    /** A refusal that stands unless another member answers. */
    private TapdbException refusal;

    Attempts(FeedRequest request, Listener listener) {
      this.request = request;
      this.listener = listener;
    }

    void send(long budget) {
      if (!listener.isWanted()) {
        return;
      }
      DocWriter command = new DocWriter().copyAll(request.toDoc());
      if (budget > 0) {
        command.put(FeedReply.BUDGET, budget);
      }
      synchronized (OriginSet.this) {
        host = choice.current();
        command.put(SET_NAME, address.setName()).put(SET_ID, choice.requiredSetId());
      }
      sentNanos = clock.nanos();
      calls.call(host, command.build(), request.waitMillis(), this);
    }

    @Override
    public void begun(Doc preface) {
      FeedReply.endIn(preface).ifPresent(listener::endsAt);
    }

    @Override
    public boolean isWanted() {
      return listener.isWanted();
    }

    @Override
    public boolean isCharged(long bytes) {
      return listener.isCharged(bytes);
    }

    /** Another attempt, or another member, would only send the same bytes again. */
    @Override
    public void foundNoRoom(long bytes, String reason) {
      listener.foundNoRoom(bytes);
    }

    @Override
    public void replied(Doc reply) {
      if (!listener.isWanted()) {
        return;
      }
      TapdbException error = OriginErrors.in(reply, host);
      if (error != null) {
        refusedBy(error);
        return;
      }
      FeedReply rounds;
      try {
        rounds = FeedReply.parse(reply);
      } catch (TapdbException malformed) {
        refusedBy(malformed);
        return;
      }
      FeedOrigin origin = rounds.last().origin();
      answered(origin);
      if (request.current() && !origin.leads()) {
        askPrimary(origin);
      } else {
        listener.received(rounds, clock.nanos() - sentNanos);
      }
    }

    private void askPrimary(FeedOrigin behind) {
      listener.silent(
          "no primary answers; directConnection=true accepts " + host + ", which may lag");
      synchronized (OriginSet.this) {
        choice.seekPrimary(behind);
      }
      sendLater();
    }

    private void refusedBy(TapdbException error) {
      if (TransientError.MEMBER_BUSY.has(error)) {
        listener.silent(error.getMessage());
      } else if (OriginErrors.isOfOneMember(error) || !isSeed()) {
        refusal = refusal == null || isSeed() ? error : refusal;
      } else {
        listener.refused(error);
        return;
      }
      tryNext();
    }

    /** Another address may lead to a node of another set, whose refusals mean nothing. */
    private boolean isSeed() {
      return address.seeds().contains(host);
    }

    @Override
    public void failed(String reason) {
      if (listener.isWanted()) {
        listener.silent(host + ": " + reason);
        tryNext();
      }
    }

    private void tryNext() {
      if (!listener.isWanted()) {
        return;
      }
      if (!allFailed(host)) {
        workers.execute(() -> send(0));
      } else if (refusal != null) {
        listener.refused(refusal);
      } else {
        sendLater();
      }
    }

    private void sendLater() {
      workers.schedule(pauseMillis, () -> send(0));
      pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, 2 * pauseMillis);
    }
  }
}
