// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.server.port.Caller;
import java.io.IOException;

/**
 * One connection of the wire protocol: requests in, replies out in the same order.
 *
 * <p>Requests run one at a time, as clients of this protocol expect: each sees what the one before
 * it wrote. While one runs, or while replies wait to be read, further requests stay in the inbox;
 * when that is full, the connection is no longer read. So a client that sends without reading costs
 * one reply and a few requests.
 *
 * <p>Confined to the connection's event loop, except that very long messages are parsed and encoded
 * on other threads, the packers.
 */
final class WireConnection extends ChannelInboundHandlerAdapter {
  private static final int LOG_MALFORMED = 7310080;
  private static final int LOG_BROKEN = 7310081;

  /** At this many buffered bytes the connection is no longer read. */
  private static final int WAITING_BYTES = 64 * 1024;

  /** Larger replies count towards the limit of unread replies over all connections. */
  private static final int LARGE_REPLY_BYTES = 64 * 1024;

  private final WireContext context;
  private final Connection connection;
  private final Caller caller;
  private final Inbox inbox;
  private ChannelHandlerContext channel;
  private Request running;
  private RunningOperation operation;
  private Request following;
  private int replies;
  private boolean draining;
  private boolean unflushed;
  private boolean closed;

  WireConnection(WireContext context, Connection connection, Caller caller) {
    this.caller = caller;
    this.context = context;
    this.connection = connection;
    this.inbox = new Inbox(context.limits().messageBytes(), context.unfinished(), this::giveWay);
  }

  /** Called when the rest of a message is overdue and others need its memory. */
  private void giveWay() {
    channel
        .executor()
        .execute(
            () -> {
              if (inbox.isLate()) {
                refuse(
                    new MalformedMessage("part of a message, and the rest did not come in time"));
              }
            });
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    channel = added;
  }

  @Override
  public void channelRead(ChannelHandlerContext from, Object part) {
    if (closed) {
      ((ByteBuf) part).release();
      return;
    }
    try {
      inbox.add((ByteBuf) part, from.alloc());
    } catch (MalformedMessage tooMuch) {
      refuse(tooMuch);
    }
    drain();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext from) {
    drain();
  }

  /** Runs the buffered requests until one has to wait. */
  private void drain() {
    if (draining) {
      return;
    }
    draining = true;
    try {
      while (running == null && (closed || from().isWritable())) {
        Request next = following == null ? read() : following;
        following = null;
        if (next == null) {
          break;
        }
        run(next);
      }
      inbox.releaseMemory();
    } catch (MalformedMessage malformed) {
      refuse(malformed);
    } finally {
      draining = false;
    }
    settle();
  }

  private io.netty.channel.Channel from() {
    return channel.channel();
  }

  /** Flushes replies, and reads on if there is room. */
  private void settle() {
    if (closed) {
      if (running == null) {
        inbox.clear();
      }
      return;
    }
    if (unflushed) {
      unflushed = false;
      channel.flush();
    }
    boolean wanted = inbox.bytes() <= WAITING_BYTES || (running == null && from().isWritable());
    if (from().config().isAutoRead() != wanted) {
      from().config().setAutoRead(wanted);
      inbox.isRead(wanted);
    }
  }

  /** The next request; after a disconnect only those that expect no reply. */
  private Request read() throws MalformedMessage {
    while (true) {
      if (caller.isLimited()) {
        return closed ? null : BeforeLogin.next(inbox, context.limits().messageBytes());
      }
      ByteBuf message = inbox.next();
      if (message == null) {
        return null;
      }
      if (MessageReader.isLong(message)) {
        running = Request.UNREAD;
        message.retain();
        inbox.leave(channel.alloc());
        readElsewhere(message);
        return null;
      }
      Request request = MessageReader.read(message, context.limits().messageBytes());
      inbox.releaseMemory();
      if (!closed || request.isUnacknowledged()) {
        return request;
      }
    }
  }

  private void readElsewhere(ByteBuf message) {
    int bytes = message.readableBytes();
    context.unfinished().keep(bytes);
    elsewhere(
        () -> {
          try {
            Request request = MessageReader.read(message, context.limits().messageBytes());
            onLoop(() -> wasRead(request, bytes));
          } catch (MalformedMessage malformed) {
            onLoop(
                () -> {
                  context.unfinished().drop(bytes);
                  running = null;
                  refuse(malformed);
                });
          } finally {
            message.release();
          }
        },
        () -> context.unfinished().drop(bytes));
  }

  private void wasRead(Request request, int bytes) {
    running = null;
    try {
      if (!closed || request.isUnacknowledged()) {
        run(request);
      }
    } finally {
      // from here on it counts as a running request
      context.unfinished().drop(bytes);
    }
    drain();
  }

  /**
   * Runs a task on the packers that would block the event loop. If it fails, even for lack of
   * memory, only this connection is closed.
   */
  private void elsewhere(Runnable work, Runnable giveRoomBack) {
    context
        .packers()
        .execute(
            () -> {
              try {
                work.run();
              } catch (RuntimeException | OutOfMemoryError broken) {
                giveRoomBack.run();
                onLoop(() -> exceptionCaught(channel, broken));
              }
            });
  }

  private void run(Request request) {
    running = request;
    if (request.refusal() != null) {
      ended(request, request.refusal());
      return;
    }
    RunningOperation begun =
        context
            .dispatcher()
            .dispatch(connection, request.database(), request.command(), new Sink(request));
    if (running == request) {
      operation = begun;
    }
  }

  /** Passes the reply of a request to the event loop. */
  private final class Sink implements ReplySink {
    private final Request request;

    Sink(Request request) {
      this.request = request;
    }

    @Override
    public void reply(Doc reply) {
      onLoop(() -> ended(request, reply));
    }

    @Override
    public void closeConnection() {
      onLoop(WireConnection.this::close);
    }
  }

  private void onLoop(Runnable task) {
    if (channel.executor().inEventLoop()) {
      task.run();
    } else {
      channel.executor().execute(task);
    }
  }

  private void ended(Request request, Doc reply) {
    operation = null;
    caller.noteLogin(connection);
    try {
      if (closed || request.isUnacknowledged()) {
        running = null;
      } else {
        answer(request, reply);
      }
      drain();
    } catch (RuntimeException broken) {
      exceptionCaught(channel, broken);
    }
  }

  private void answer(Request request, Doc reply) {
    byte[] next = request.allowsExhaust() ? Exhaust.next(new Doc(request.command()), reply) : null;
    int id = ++replies;
    if (next != null) {
      following = request.followedBy(id, next);
    }
    if (!ReplyWriter.isLong(request, reply)) {
      send(request, id, ReplyWriter.write(channel.alloc(), request, id, reply, next != null));
      return;
    }
    int room = reply.length();
    if (!context.unread().reserve(room)) {
      running = null;
      drop(request, id);
      return;
    }
    elsewhere(
        () -> {
          ByteBuf bytes = ReplyWriter.write(channel.alloc(), request, id, reply, next != null);
          onLoop(() -> wasWritten(bytes, room));
        },
        () -> context.unread().release(room));
  }

  private void wasWritten(ByteBuf bytes, int room) {
    running = null;
    // it may be much smaller when compressed
    int size = Math.min(room, bytes.readableBytes());
    context.unread().release(room - size);
    sendCounted(bytes, size);
    drain();
  }

  private void send(Request request, int id, ByteBuf bytes) {
    running = null;
    if (closed) {
      bytes.release();
      return;
    }
    int size = bytes.readableBytes();
    if (size <= LARGE_REPLY_BYTES) {
      unflushed = true;
      var unused = channel.write(bytes, channel.voidPromise());
    } else if (context.unread().reserve(size)) {
      sendCounted(bytes, size);
    } else {
      bytes.release();
      drop(request, id);
    }
  }

  /** Sends a reply that counts as unread until it is sent or the connection is closed. */
  private void sendCounted(ByteBuf bytes, int size) {
    unflushed = true;
    channel.write(bytes).addListener(sent -> context.unread().release(size));
  }

  /** Sends an error in place of a reply that exceeds the limit. */
  private void drop(Request request, int id) {
    unflushed = true;
    following = null;
    ByteBuf error = ReplyWriter.write(channel.alloc(), request, id, notRead(), false);
    var unused = channel.write(error, channel.voidPromise());
  }

  private static Doc notRead() {
    ErrorCode code = ErrorCode.RESOURCE_EXHAUSTED;
    return new DocWriter()
        .put("ok", 0.0)
        .put(
            "errmsg",
            "the result was dropped: too many bytes of replies wait to be read by clients")
        .put("code", code.code())
        .put("codeName", code.codeName())
        .build();
  }

  private void refuse(MalformedMessage malformed) {
    if (!closed) {
      report(LOG_MALFORMED, "A connection was closed because of what it sent", malformed);
    }
    close();
  }

  private void report(int id, String message, Throwable cause) {
    context
        .log()
        .warn(
            NodeLog.Component.NETWORK,
            id,
            message,
            new DocWriter()
                .put("remote", connection.remote())
                .put("connectionId", connection.id())
                .put("error", String.valueOf(cause.getMessage())));
  }

  private void close() {
    closed = true;
    following = null;
    inbox.clear();
    var unused = channel.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext from) {
    closed = true;
    following = null;
    if (running != null && !running.isUnacknowledged() && operation != null) {
      operation.disconnected();
    }
    drain();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext from, Throwable cause) {
    if (!(cause instanceof IOException)) {
      report(LOG_BROKEN, "A connection was closed because it could not be served", cause);
    }
    close();
  }
}
