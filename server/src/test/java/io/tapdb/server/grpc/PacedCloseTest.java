// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.tapdb.server.port.Caller;
import io.tapdb.server.port.ConnectionMemory;
import io.tapdb.server.port.SmallAccount;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A socket with many calls ends in turns, and one with few at once. */
class PacedCloseTest {
  private static final int MANY = 20 * PacedClose.SLICE_CALLS;

  private final SmallAccount account = new SmallAccount(1 << 20);
  private final EmbeddedChannel socket = new EmbeddedChannel();
  private final Caller caller = account.callerAt(socket);
  private int resets;

  /** Takes a millisecond for each call that is reset. */
  private final class Calls extends Http2EventAdapter {
    @Override
    public void onRstStreamRead(ChannelHandlerContext context, int stream, long code) {
      account.pass(Duration.ofMillis(1));
      resets++;
    }
  }

  /** Returns the context from which HTTP/2 closes its socket. */
  private ChannelHandlerContext open(int calls) throws Http2Exception {
    Http2ConnectionHandler server =
        new Http2ConnectionHandlerBuilder().server(true).frameListener(new Calls()).build();
    socket.pipeline().addLast(server);
    PacedFlowController.of(socket, caller);
    socket.writeInbound(Http2CodecUtil.connectionPrefaceBuf());
    server.connection().remote().maxActiveStreams(calls);
    for (int i = 0; i < calls; i++) {
      server.connection().remote().createStream(2 * i + 1, false);
    }
    return socket.pipeline().context(server);
  }

  @AfterEach
  void release() {
    socket.finishAndReleaseAll();
  }

  private void assertEndsInTurns() {
    int turns = 0;
    for (; socket.isOpen() && turns < MANY; turns++) {
      int before = resets;
      socket.runScheduledPendingTasks();
      assertThat(resets - before).isLessThanOrEqualTo(2 * PacedClose.SLICE_CALLS);
    }
    assertThat(socket.isOpen()).isFalse();
    assertThat(resets).isEqualTo(MANY);
  }

  @Test
  void theCallsOfAClientThatHasLeftEndInTurnsAndGetNoReplies() throws Http2Exception {
    open(MANY);
    socket.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    assertThat(caller.memory().reserveReply(100_000, false)).isEqualTo(ConnectionMemory.NO_ROOM);
    ByteBuf reply = Unpooled.buffer().writeInt(1);
    assertThat(socket.pipeline().write(reply).cause()).hasMessageContaining("closed");
    assertThat(reply.refCnt()).isZero();
    assertEndsInTurns();
  }

  @Test
  void soDoThoseOfASocketThatTheNodeCloses() throws Http2Exception {
    ChannelFuture closed = open(MANY).close();
    assertEndsInTurns();
    assertThat(closed.isSuccess()).isTrue();
  }

  @Test
  void aSocketWithFewCallsIsClosedAtOnce() throws Http2Exception {
    assertThat(open(3).close().isSuccess()).isTrue();
    assertThat(resets).isZero();
  }

  @Test
  void soIsOneThatHasOverdrawnTheAccount() throws Http2Exception {
    open(MANY);
    caller.memory().countReceived(100L << 20);
    socket.runPendingTasks();
    assertThat(socket.isOpen()).isFalse();
    assertThat(resets).isZero();
    assertThat(account.used()).isZero();
  }
}
