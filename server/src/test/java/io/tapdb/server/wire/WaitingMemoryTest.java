// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Limits;
import io.tapdb.server.port.SmallAccount;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a connection holds while it waits for its turn, or for its client. */
class WaitingMemoryTest {
  private static final Doc LARGE = new DocWriter().put("pad", "x".repeat(1 << 20)).build();

  private final SmallAccount account = new SmallAccount(4 << 20);
  private final EmbeddedChannel channel = new EmbeddedChannel();

  @BeforeEach
  void connect() {
    WireContext context =
        new WireContext(
            (from, database, bytes, sink) -> {
              sink.reply(LARGE);
              return null;
            },
            Limits.ofHeap(1 << 30),
            event -> {},
            Runnable::run);
    Connection connection = new Connection(1, "127.0.0.1:50000");
    channel.pipeline().addLast(new WireConnection(context, connection, account.callerAt(channel)));
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  @Test
  void aWaitingMessageHoldsOnlyWhatHasArrived() {
    account.callerAt(new EmbeddedChannel()).memory().arriving(2 << 20, () -> {});
    byte[] message = WireClient.message(1, Header.OP_MSG, WireClient.body(0, LARGE));
    for (int at = 0; channel.config().isAutoRead(); at += 50_000) {
      channel.writeInbound(Unpooled.wrappedBuffer(Arrays.copyOfRange(message, at, at + 50_000)));
    }
    assertThat(account.used() - (2 << 20)).isBetween(90_000L, 100_000L);
  }

  @Test
  void anUnreadCompressedReplyHoldsOnlyItsPackedBytes() throws IOException {
    channel
        .pipeline()
        .addFirst(
            new ChannelOutboundHandlerAdapter() {
              @Override
              public void write(ChannelHandlerContext from, Object part, ChannelPromise promise) {
                ReferenceCountUtil.release(part);
              }
            });
    byte[] plain = WireClient.body(0, Doc.EMPTY);
    byte[] packed = Compression.ZLIB.pack(plain);
    ByteBuf body = Unpooled.buffer().writeIntLE(Header.OP_MSG).writeIntLE(plain.length);
    body.writeByte(Compression.ZLIB.number()).writeBytes(packed);
    byte[] message = WireClient.message(1, Header.OP_COMPRESSED, ByteBufUtil.getBytes(body));
    channel.writeInbound(Unpooled.wrappedBuffer(message));
    channel.runPendingTasks();
    assertThat(account.used()).isBetween(1L, 100_000L);
  }
}
