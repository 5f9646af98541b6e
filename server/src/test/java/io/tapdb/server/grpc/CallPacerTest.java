// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tapdb.server.port.SmallAccount;
import io.tapdb.testkit.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Bytes that open calls come in turns, others at once, and all in order. */
class CallPacerTest {
  private final SmallAccount clock = new SmallAccount(1 << 20);
  private final EmbeddedChannel socket = new EmbeddedChannel();
  private final ByteBuf passed = Unpooled.buffer();
  private final List<Boolean> holding = new ArrayList<>();
  private CallPacer pacer;
  private boolean opensCalls = true;
  private int lastCall;
  private int parts;

  @BeforeEach
  void connect() {
    pacer =
        new CallPacer(
            clock.callerAt(socket).turns(), () -> lastCall, () -> holding.add(pacer.holdsBytes()));
    socket.pipeline().addLast(pacer, new Http2());
  }

  /** Takes a millisecond for each part. */
  private final class Http2 extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      passed.writeBytes((ByteBuf) message);
      ((ByteBuf) message).release();
      clock.pass(Duration.ofMillis(1));
      lastCall += opensCalls ? 2 : 0;
      parts++;
    }
  }

  private ByteBuf receive(int slices) {
    byte[] bytes = new byte[slices * CallPacer.SLICE_BYTES + 7];
    Seeds.random(slices).nextBytes(bytes);
    ByteBuf read = Unpooled.wrappedBuffer(bytes);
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
  void theBytesOfALongMessagePassAtOnce() {
    opensCalls = false;
    assertThat(receive(30).refCnt()).isZero();
    assertThat(parts).isEqualTo(2);
    receive(30);
    assertThat(parts).as("later reads are not cut at all").isEqualTo(3);

    opensCalls = true;
    receive(1);
    receive(30);
    assertThat(pacer.holdsBytes()).as("until calls are opened again").isTrue();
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
