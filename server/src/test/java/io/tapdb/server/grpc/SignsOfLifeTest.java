// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.tapdb.server.port.Caller;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Goal: a client learns that its bytes arrive, and is closed only when none do. */
class SignsOfLifeTest {
  private static final int END_OF_HEADERS = 4;

  /** {@code POST http /} in HPACK, by indices of the static table. */
  private static final byte[] HEADERS = {(byte) 0x83, (byte) 0x86, (byte) 0x84};

  private final EmbeddedChannel channel = new EmbeddedChannel();

  @BeforeEach
  void openAStream() {
    channel.freezeTime();
    channel
        .pipeline()
        .addLast(
            new Http2ConnectionHandlerBuilder()
                .server(true)
                .frameListener(new Http2EventAdapter())
                .build());
    PacedFlowController.of(channel, Caller.unlimited(channel));
    channel.writeInbound(Http2CodecUtil.connectionPrefaceBuf());
    send(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]);
    send(Http2FrameTypes.HEADERS, END_OF_HEADERS, 1, HEADERS);
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  private void send(byte type, int flags, int stream, byte[] payload) {
    ByteBuf frame = Unpooled.buffer().writeMedium(payload.length).writeByte(type);
    channel.writeInbound(frame.writeByte(flags).writeInt(stream).writeBytes(payload));
  }

  private void beginMessage(int length) {
    send(Http2FrameTypes.DATA, 0, 1, ByteBuffer.allocate(5).putInt(1, length).array());
  }

  private void pass(long millis) {
    channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
    channel.runPendingTasks();
  }

  /** The pings that the client has got since the last call. */
  private int pings() {
    ByteBuf sent = Unpooled.buffer();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      sent.writeBytes(part);
      part.release();
    }
    int pings = 0;
    while (sent.isReadable()) {
      int length = sent.readMedium();
      pings += sent.readByte() == Http2FrameTypes.PING ? 1 : 0;
      sent.skipBytes(5 + length);
    }
    return pings;
  }

  private void trickle(int parts) {
    for (int part = 0; part < parts; part++) {
      pass(50);
      send(Http2FrameTypes.DATA, 0, 1, new byte[100]);
    }
  }

  @Test
  void aClientIsPingedOnlyWhileItsLongMessageMoves() {
    beginMessage(2000);
    trickle(20);
    assertThat(pings()).isZero();

    beginMessage(1 << 20);
    trickle(20);
    assertThat(pings()).isEqualTo(5);

    pass(60_000);
    assertThat(pings()).isZero();
  }

  @Test
  void aSilentClientIsPingedAndThenClosed() {
    pass(299_999);
    assertThat(pings()).isZero();
    pass(1);
    assertThat(pings()).isOne();
    pass(19_999);
    assertThat(channel.isOpen()).isTrue();
    pass(1);
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void aClientThatOnlyGivesCreditIsAlive() {
    pass(300_000);
    for (int update = 0; update < 100; update++) {
      pass(19_000);
      send(Http2FrameTypes.WINDOW_UPDATE, 0, 1, ByteBuffer.allocate(4).putInt(1000).array());
    }
    assertThat(channel.isOpen()).isTrue();
    assertThat(pings()).isOne();
  }
}
