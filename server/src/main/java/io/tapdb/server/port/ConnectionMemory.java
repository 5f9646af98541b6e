// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.request.ReplyRoom;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What one socket holds in its {@link ConnectionAccount}: replies from the end of their commands
 * until the kernel has taken them, and bytes that have arrived and are no request yet. Replies are
 * reserved on any thread; all else is confined to the socket's event loop.
 */
public final class ConnectionMemory {
  /** What {@link #reserveReply} returns for a reply that must not be sent. */
  public static final long NO_ROOM = -1;

  /** Buffers are charged in whole steps, so that a short exchange touches no shared counter. */
  static final int STEP_BYTES = 4096;

  /** Shorter replies are never refused, and count only once they are written. */
  private static final int SHORT_REPLY_BYTES = 32 * 1024;

  /** A shorter reply that finds no room has wasted little, and is no sign of congestion. */
  private static final int LONG_REPLY_BYTES = 1 << 20;

  private static final long CONGESTED_NANOS = TimeUnit.SECONDS.toNanos(1);

  private record Refusal(long bytes, long nanos) {}

  private final Channel channel;
  private final ConnectionAccount account;
  private final Reservation reservation;
  private final WriteMeter writes = new WriteMeter(this);
  private final AtomicLong reservedReplies = new AtomicLong();
  private long written;
  private volatile long writtenCharged;
  private final Progress reading;
  private final Progress sending;
  private long received;
  private int waitingArrivals;
  private int admittedArrivals;
  private volatile Refusal lastRefusal;
  private volatile boolean paused;
  private volatile boolean ofMember;
  private volatile boolean closing;
  private volatile boolean closedAtOnce;
  private volatile Runnable closer;
  private volatile boolean closed;
  private volatile Runnable onEviction = () -> {};

  ConnectionMemory(Channel channel, ConnectionAccount account) {
    this.channel = channel;
    this.account = account;
    this.reservation = account.open();
    this.reading = new Progress(account::nanos);
    this.sending = new Progress(account::nanos);
  }

  /**
   * Begins to charge what the handlers added so far are given to write, until the write has
   * completed. That includes its time in HTTP/2's flow control and in TLS. The front end that calls
   * this has to {@link #close} it.
   */
  public void open() {
    if (!ofMember) {
      account.add(this);
    }
    channel.pipeline().addFirst(progressMeter()).addLast(writes);
  }

  /**
   * Sits next to the socket, where the small frames and records of a long reply show one by one.
   */
  private ChannelHandler progressMeter() {
    return new ChannelOutboundHandlerAdapter() {
      @Override
      public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        ChannelPromise watched = promise;
        if (writtenCharged > 0 && message instanceof ByteBuf buffer) {
          int bytes = buffer.readableBytes();
          watched = promise.unvoid().addListener(done -> reading.add(bytes));
        }
        var unused = context.write(message, watched);
      }
    };
  }

  /** Changes the number of bytes that were written and have not reached the kernel. */
  void countWritten(long difference) {
    written += difference;
    long before = writtenCharged;
    long after = inSteps(written);
    if (before == 0 && after == 0) {
      return;
    }
    if (before == 0) {
      reading.restart();
    }
    writtenCharged = after;
    change(after - before);
  }

  /** Changes the number of received bytes that no {@link Arrival} covers. */
  public void countReceived(long difference) {
    long before = inSteps(received);
    received += difference;
    change(inSteps(received) - before);
  }

  private static long inSteps(long bytes) {
    return bytes - bytes % STEP_BYTES;
  }

  private void change(long difference) {
    if (difference > 0) {
      overdraw(difference);
    } else if (difference < 0) {
      reservation.shrink(-difference);
    }
  }

  void overdraw(long bytes) {
    reservation.growAnyway(bytes);
    account.limitOverdraft();
  }

  /**
   * Takes the memory for encoding a reply and passing it to the event loop.
   *
   * @param inAnyCase whether no error may replace the reply
   * @return what to pass to {@link #releaseReply}, or {@link #NO_ROOM}
   */
  public long reserveReply(long bytes, boolean inAnyCase) {
    if (bytes <= SHORT_REPLY_BYTES) {
      return 0;
    }
    long room = Math.min(bytes, account.maxMessageBytes());
    if (inAnyCase || ofMember) {
      reservedReplies.addAndGet(room);
      overdraw(room);
      return room;
    }
    // the next reply has to see this one as a backlog
    synchronized (this) {
      if (!isOpen() || !account.tryChargeReply(this, room)) {
        noteRefusal(room);
        return NO_ROOM;
      }
      reservedReplies.addAndGet(room);
    }
    return room;
  }

  /**
   * What {@link #reserveReply} would find.
   *
   * @param factor the memory for sending a reply, in multiples of its size
   */
  public ReplyRoom roomForReply(long factor) {
    return new ReplyRoom() {
      @Override
      public boolean has(long bytes) {
        return fits(factor * bytes);
      }

      @Override
      public void refused(long bytes) {
        noteRefusal(factor * bytes);
      }
    };
  }

  private void noteRefusal(long bytes) {
    if (bytes >= LONG_REPLY_BYTES) {
      lastRefusal = new Refusal(bytes, account.nanos());
    }
  }

  /** Whether a long reply has found no room within the last second, and would still find none. */
  public boolean isCongested() {
    Refusal last = lastRefusal;
    return last != null && account.nanos() - last.nanos() < CONGESTED_NANOS && !fits(last.bytes());
  }

  private boolean fits(long bytes) {
    return bytes <= SHORT_REPLY_BYTES
        || ofMember
        || (isOpen() && account.makeRoomForReply(this, Math.min(bytes, account.maxMessageBytes())));
  }

  /** Gives that memory back, after the event loop has metered what was written so far. */
  public void releaseReply(long room) {
    if (room > 0) {
      soon(() -> releaseFlushed(room));
    }
  }

  /** The same on the event loop after the flush, so that the client's next request comes later. */
  public void releaseFlushed(long room) {
    if (room > 0) {
      writes.chargeIncomplete();
      reservedReplies.addAndGet(-room);
      reservation.shrink(room);
    }
  }

  /**
   * Asks for the memory of a long message.
   *
   * @param onAdmitted called on the event loop, unless the message is admitted at once
   */
  public Arrival arriving(long bytes, Runnable onAdmitted) {
    Arrival message = new Arrival(account, this, bytes, onAdmitted);
    message.begin();
    return message;
  }

  /** Takes the memory for parsing a message that is here already; others wait meanwhile. */
  public Arrival arrived(long bytes) {
    Arrival message = new Arrival(account, this, bytes, () -> {});
    message.beginComplete();
    return message;
  }

  void countArrivals(int waiting, int admitted) {
    waitingArrivals += waiting;
    admittedArrivals += admitted;
  }

  /**
   * Decides whether the socket is to be left unread: memory is tight, its long messages wait, and
   * none may come. Its replies then get no credit of HTTP/2, for which the client is not to blame.
   */
  public boolean decidePause() {
    boolean pause = waitingArrivals > 0 && admittedArrivals == 0 && isTight();
    if (pause != paused) {
      reading.restart();
      paused = pause;
    }
    return pause;
  }

  /** How its long messages get on, all together. */
  Progress sending() {
    return sending;
  }

  /** Whether all connections together hold so much that none should take more than it must. */
  public boolean isTight() {
    return account.isTight();
  }

  /** Moves to the reserve. The socket then neither waits nor is closed for the sake of clients. */
  public void belongsToMember() {
    if (!ofMember) {
      ofMember = true;
      account.forget(this);
      try {
        reservation.moveTo(account.reserve(), "a member's connection");
      } catch (TapdbException full) {
        // it is counted with the clients then, and still refused nothing
      }
    }
  }

  public boolean isOfMember() {
    return ofMember;
  }

  boolean hasBacklog() {
    return writtenCharged + reservedReplies.get() > SHORT_REPLY_BYTES;
  }

  boolean isStalled() {
    return writtenCharged > 0 && !paused && reading.hasStalled();
  }

  Reservation reservation() {
    return reservation;
  }

  long bytes() {
    return reservation.bytes();
  }

  String remote() {
    return PortListener.address(channel.remoteAddress());
  }

  void evict() {
    beginClosing();
    if (closer == null) {
      closeAtOnce();
    } else {
      soon(closer);
    }
    soon(onEviction);
  }

  /** Closes it ahead of all later tasks of its event loop, whatever {@link #closeBy} has set. */
  void closeAtOnce() {
    if (!closedAtOnce) {
      closedAtOnce = true;
      PortListener.closeAtOnce(channel);
    }
  }

  /** Sets what closes the socket in turns when others need its memory, on the event loop. */
  public void closeBy(Runnable inTurns) {
    closer = inTurns;
  }

  /** From now on it gets no replies, and what it holds is about to be free. */
  public void beginClosing() {
    closing = true;
  }

  /** Sets what drops the bytes that are kept beyond the end of the socket, on the event loop. */
  public void onEviction(Runnable drop) {
    onEviction = drop;
  }

  /** Whether the node has begun to close the socket, as when others need its memory. */
  public boolean isClosing() {
    return closing;
  }

  /** Whether a reply can still reach the client. */
  public boolean isOpen() {
    return !closed && !closing;
  }

  /** Runs a task on the event loop, after those that wait there. */
  public void soon(Runnable task) {
    try {
      channel.eventLoop().execute(task);
    } catch (RejectedExecutionException stopped) {
      // the node shuts down
    }
  }

  /** Runs a task on the event loop, after that time. */
  public void later(long millis, Runnable task) {
    var unused = channel.eventLoop().schedule(task, millis, TimeUnit.MILLISECONDS);
  }

  /** Gives back all that is left, when the socket is closed. */
  public void close() {
    closed = true;
    reservation.close();
    account.forget(this);
  }
}
