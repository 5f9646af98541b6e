// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.port.Workers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps a long line busy for a reader that asks for one round at a time. While the reader is behind
 * and asks as its {@link Sequel} says, the origin gets a {@link ReplyBudget}, and is asked for the
 * next reply as soon as it has said where the last one ends, so that it builds one while another is
 * on the line and the reader takes the rounds of a third. Any other request drops all that was read
 * ahead. Without a long line, or without memory to spare, requests only pass through.
 *
 * <p>At most three replies are held or on their way, and each is charged before it is asked for. A
 * request for one repeats what the reader has last said about itself, so the origin holds its oplog
 * only by what the reader has made durable. Thread-safe.
 */
final class ReadAhead implements FeedSource {
  private static final int MOST_REPLIES = 3;

  private final OriginSet origin;
  private final MemoryAccount account;
  private final Workers workers;
  private final Deque<Held> held = new ArrayDeque<>();
  private ReplyBudget budget = ReplyBudget.NONE;
  private Fetch fetch;

  /** Each begins where the one before is to end, and counts only once that has ended there. */
  private final Deque<Fetch> behind = new ArrayDeque<>();

  /** The reader's last request, and its listener until that has the outcome. */
  private FeedRequest asked;

  private Listener waiting;

  /** The request that the reader is expected to make next; null if none is. */
  private FeedRequest expected;

  /** Whether the reader was given a large round, which it may have to ask for once more. */
  private boolean mayRepeat;

  /** The request that follows all that is held; null if none is known. */
  private FeedRequest onward;

  private boolean closed;

  /** A reply with rounds that the reader is not done with. */
  private static final class Held {
    final FeedReply reply;
    final Reservation memory;
    int turn;

    Held(FeedReply reply, Reservation memory) {
      this.reply = reply;
      this.memory = memory;
    }
  }

  ReadAhead(OriginSet origin, MemoryAccount account, Workers workers) {
    this.origin = origin;
    this.account = account;
    this.workers = workers;
  }

  @Override
  public synchronized void ask(FeedRequest request, Listener listener) {
    if (closed) {
      return;
    }
    if (expected != null && Sequel.isSame(request, expected)) {
      passRound();
    } else if (!mayRepeat || !Sequel.isSame(request, asked)) {
      release();
    }
    asked = request;
    waiting = listener;
    expected = null;
    mayRepeat = false;
    if (!held.isEmpty()) {
      serveSoon();
    } else if (fetch == null) {
      fetchAsked();
    }
    fetchAhead();
  }

  private void passRound() {
    Held head = held.peekFirst();
    if (head != null && ++head.turn == head.reply.rounds()) {
      held.removeFirst().memory.close();
    }
  }

  private void fetchAsked() {
    // a hold begins where the first request that names one reads, so that must be the reader's own
    boolean lacksHold =
        !asked.reader().name().isEmpty() && asked.reader().held().equals(OpTime.NULL);
    start(asked, lacksHold ? null : reserve());
  }

  private void fetchAhead() {
    Fetch last = behind.isEmpty() ? fetch : behind.getLast();
    FeedRequest next = last == null ? onward : last.sequel;
    int replies = held.size() + (fetch == null ? 0 : 1) + behind.size();
    if (next != null && replies > 0 && replies < MOST_REPLIES) {
      Reservation memory = reserve();
      if (memory != null) {
        start(next.by(asked.reader()), memory);
      }
    }
  }

  /** As much of the budget as there is to spare; null if that is too little. */
  private Reservation reserve() {
    if (budget.isNone()) {
      return null;
    }
    Reservation memory = account.open();
    for (ReplyBudget tried = budget; !tried.isNone(); tried = tried.halved()) {
      if (memory.tryGrowSparingly(tried.wanted())) {
        return memory;
      }
    }
    memory.close();
    return null;
  }

  private void start(FeedRequest request, Reservation memory) {
    onward = null;
    Fetch begun = new Fetch(request, memory, waiting);
    if (fetch == null) {
      fetch = begun;
    } else {
      behind.add(begun);
    }
    origin.ask(request, memory == null ? 0 : memory.bytes(), begun);
  }

  private void dropBehind() {
    if (fetch != null) {
      fetch.sequel = null;
    }
    behind.forEach(Fetch::drop);
    behind.clear();
  }

  /** Lets the first of those behind take the place of one that has ended, if it is this request. */
  private void moveUp(FeedRequest next) {
    if (behind.isEmpty() || next == null || !Sequel.isSame(next, behind.getFirst().request)) {
      dropBehind();
      return;
    }
    fetch = behind.removeFirst();
    onward = null;
    if (fetch.early != null) {
      workers.execute(fetch.early);
    }
  }

  /** A worker decodes the round, while the reader goes on with the one before. */
  private void serveSoon() {
    Held head = held.getFirst();
    int turn = head.turn;
    workers.execute(() -> serve(head, turn));
  }

  private void serve(Held head, int turn) {
    FeedMessage round;
    try {
      round = head.reply.round(turn);
    } catch (TapdbException unusable) {
      askAgain(head);
      return;
    }
    Listener reader;
    synchronized (this) {
      if (held.peekFirst() != head || head.turn != turn || waiting == null) {
        return;
      }
      mayRepeat = round.isLarge();
      reader = answered(Sequel.of(asked, round));
    }
    reader.received(round);
  }

  private synchronized void askAgain(Held head) {
    if (held.peekFirst() == head && waiting != null) {
      ask(asked, waiting);
    }
  }

  private Listener answered(FeedRequest next) {
    Listener reader = waiting;
    waiting = null;
    expected = next;
    return reader;
  }

  @Override
  public Optional<Line> line() {
    return origin.line();
  }

  /** Drops all that was read ahead. */
  @Override
  public synchronized void release() {
    dropBehind();
    if (fetch != null) {
      fetch.drop();
      fetch = null;
    }
    held.forEach(each -> each.memory.close());
    held.clear();
    budget = ReplyBudget.NONE;
    waiting = null;
    expected = null;
    mayRepeat = false;
    onward = null;
  }

  @Override
  public synchronized void close() {
    closed = true;
    release();
  }

  /** One request to the origin. The reader waits for it if nothing is held. */
  private final class Fetch implements OriginSet.Listener {
    private final FeedRequest request;

    /** Null for a request without a budget. */
    private final Reservation memory;

    /** Whom a request without a budget is for, since that one may have reserved memory. */
    private final Listener asker;

    private volatile boolean isWanted = true;

    /** The request that is to follow, once the origin has told it. */
    private FeedRequest sequel;

    /** Handles a reply that came while this request was {@link #behind}. */
    private Runnable early;

    Fetch(FeedRequest request, Reservation memory, Listener asker) {
      this.request = request;
      this.memory = memory;
      this.asker = asker;
    }

    void drop() {
      isWanted = false;
      if (memory != null) {
        memory.close();
      }
    }

    @Override
    public boolean isWanted() {
      return isWanted;
    }

    @Override
    public boolean isCharged(long bytes) {
      return memory == null && asker.isCharged(bytes);
    }

    @Override
    public void endsAt(FeedPosition position) {
      synchronized (ReadAhead.this) {
        if (isWanted && memory != null) {
          sequel = Sequel.at(request, position);
          fetchAhead();
        }
      }
    }

    /**
     * Whether a failure is the reader's concern. One that is behind is simply asked again later.
     */
    private boolean countsFailure() {
      if (fetch == this || behind.contains(this)) {
        dropBehind();
      }
      return fetch == this;
    }

    @Override
    public void received(FeedReply reply, long tookNanos) {
      ReplyBudget next = budgetAfter(reply, tookNanos);
      Listener reader;
      synchronized (ReadAhead.this) {
        if (fetch != this) {
          early = () -> received(reply, tookNanos);
          return;
        }
        fetch = null;
        early = null;
        budget = next;
        boolean isAwaited = held.isEmpty();
        if (charge(reply)) {
          held.add(new Held(reply, memory));
          FeedRequest following = Sequel.of(request, reply.last());
          onward = next.isNone() ? null : following;
          budget = onward == null ? ReplyBudget.NONE : next;
          moveUp(following);
          if (isAwaited) {
            serveSoon();
          }
          fetchAhead();
          return;
        }
        drop();
        dropBehind();
        if (!isAwaited) {
          return;
        }
        reader = answered(next.isNone() ? null : Sequel.of(request, reply.first()));
      }
      reader.received(reply.first());
    }

    private ReplyBudget budgetAfter(FeedReply reply, long tookNanos) {
      if (reply.rounds() == 1 && !Sequel.isWaiting(reply.last())) {
        return ReplyBudget.NONE;
      }
      long roundTrip = origin.line().map(Line::roundTripNanos).orElse(0L);
      // all replies fit into the two thirds that the account has to spare
      long max = Math.min(FeedReply.MAX_BUDGET, account.limit() / 3 * 2 / MOST_REPLIES);
      return ReplyBudget.after(reply.bytes(), reply.rounds(), tookNanos, roundTrip, max);
    }

    /** Whether the reply can be held. Its first round comes whatever the budget was. */
    private boolean charge(FeedReply reply) {
      if (memory == null) {
        return false;
      }
      memory.shrinkTo(reply.bytes());
      long more = reply.bytes() - memory.bytes();
      return more == 0 || memory.tryGrowSparingly(more);
    }

    @Override
    public void refused(TapdbException why) {
      fail(reader -> reader.refused(why));
    }

    @Override
    public void foundNoRoom(long bytes) {
      fail(reader -> reader.foundNoRoom(bytes));
    }

    /** A reader that has not come so far asks by itself when it has. */
    private void fail(Consumer<Listener> tell) {
      Listener reader;
      synchronized (ReadAhead.this) {
        if (!countsFailure()) {
          return;
        }
        fetch = null;
        drop();
        budget = ReplyBudget.NONE;
        if (!held.isEmpty()) {
          return;
        }
        reader = answered(null);
      }
      tell.accept(reader);
    }

    /** The next attempts have no budget, so an origin that is gone keeps no memory. */
    @Override
    public void silent(String reason) {
      Listener reader;
      synchronized (ReadAhead.this) {
        if (!countsFailure()) {
          return;
        }
        if (memory != null) {
          memory.shrinkTo(0);
        }
        if (!held.isEmpty()) {
          return;
        }
        reader = waiting;
      }
      reader.silent(reason);
    }
  }
}
