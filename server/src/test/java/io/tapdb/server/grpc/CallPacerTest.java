// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.tapdb.server.port.SmallAccount;
import io.tapdb.server.port.SocketPacer;
import io.tapdb.testkit.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Many frames come in turns, a few long ones at once, and all in order. */
class CallPacerTest {
  private final SmallAccount clock = new SmallAccount(1 << 20);
  private final EmbeddedChannel socket = new EmbeddedChannel();
  private final ByteBuf passed = Unpooled.buffer();
  private final List<Boolean> holding = new ArrayList<>();
  private CallPacer pacer;
  private SocketPacer turns;
  private boolean isBeforeLogin;
  private int parts;

  @BeforeEach
  void connect() {
    turns = clock.callerAt(socket).pacer();
    pacer = new CallPacer(turns, () -> isBeforeLogin, () -> holding.add(pacer.holdsBytes()));
    socket.pipeline().addLast(pacer);
    socket.pipeline().fireChannelRead(Http2CodecUtil.connectionPrefaceBuf());
    socket.pipeline().addLast(new Http2());
  }

  /** Takes a millisecond for each part. */
  private final class Http2 extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      passed.writeBytes((ByteBuf) message);
      ((ByteBuf) message).release();
      clock.pass(Duration.ofMillis(1));
      parts++;
    }
  }

  private static ByteBuf frames(int count, int length) {
    ByteBuf frames = Unpooled.buffer(count * (Http2CodecUtil.FRAME_HEADER_LENGTH + length));
    byte[] rest = new byte[Http2CodecUtil.FRAME_HEADER_LENGTH - 3 + length];
    for (int i = 0; i < count; i++) {
      Seeds.random(i).nextBytes(rest);
      frames.writeMedium(length).writeBytes(rest);
    }
    return Unpooled.wrappedBuffer(frames.array());
  }

  private ByteBuf receive(int slices) {
    ByteBuf read = frames(slices * CallPacer.SLICE_FRAMES + 1, 20);
    socket.pipeline().fireChannelRead(read);
    return read;
  }

  @Test
  void manyCallsWaitForLaterTurnsAndSoDoesWhatFollows() {
    ByteBuf first = receive(30);
    ByteBuf second = receive(2);
    assertThat(parts).isLessThan(15);
    byte[][] sent = {first.array(), second.array()};
    for (int turn = 0; turn < 30; turn++) {
      socket.runPendingTasks();
    }
    assertThat(passed).isEqualTo(Unpooled.wrappedBuffer(sent));
    assertThat(holding).containsExactly(true, false);
    assertThat(first.refCnt() + second.refCnt()).isZero();
  }

  @Test
  void aLongMessagePassesAtOnceAndHidesNoCallsBehindIt() {
    ByteBuf message = frames(5, 16_000);
    // the first read ends within the length of a frame
    socket.pipeline().fireChannelRead(message.readRetainedSlice(16_010));
    socket.pipeline().fireChannelRead(message.readRetainedSlice(60_000));
    assertThat(parts).isEqualTo(2);

    socket.pipeline().fireChannelRead(Unpooled.wrappedBuffer(message, frames(1000, 20)));

    assertThat(pacer.holdsBytes()).isTrue();
    assertThat((passed.readableBytes() - 5 * 16_009) % 29).as("bytes of a cut frame").isZero();
    socket.pipeline().remove(pacer);
  }

  @Test
  void beforeALoginNoFramePassesBehindOneThatSuspendsTheSocket() {
    isBeforeLogin = true;
    socket
        .pipeline()
        .addAfter(
            socket.pipeline().context(pacer).name(),
            null,
            new ChannelInboundHandlerAdapter() {
              @Override
              public void channelRead(ChannelHandlerContext context, Object message) {
                turns.suspend();
                context.fireChannelRead(message);
              }
            });
    socket.pipeline().fireChannelRead(frames(1, 20));
    socket.pipeline().fireChannelRead(frames(3, 20));
    for (int expected = 1; expected <= 4; expected++) {
      socket.runPendingTasks();
      assertThat(passed.readableBytes()).isEqualTo(expected * 29);
      turns.resume();
    }
    assertThat(pacer.holdsBytes()).isFalse();
  }

  @Test
  void heldBytesAreReleasedWithTheSocket() {
    ByteBuf read = receive(30);
    socket.pipeline().remove(pacer);
    assertThat(read.refCnt()).isZero();
    int before = parts;
    socket.runPendingTasks();
    assertThat(parts).isEqualTo(before);
  }
}
