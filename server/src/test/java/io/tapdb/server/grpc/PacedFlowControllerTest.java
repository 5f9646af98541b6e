// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.tapdb.server.port.Arrival;
import io.tapdb.server.port.Caller;
import io.tapdb.server.port.ConnectionMemory;
import io.tapdb.server.port.SmallAccount;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PacedFlowControllerTest {
  private static final int END_OF_HEADERS = 4;

  /** {@code POST http /} in HPACK, by indices of the static table. */
  private static final byte[] HEADERS = {(byte) 0x83, (byte) 0x86, (byte) 0x84};

  private static ByteBuf frame(byte type, int flags, int stream, byte... payload) {
    ByteBuf frame = Unpooled.buffer().writeMedium(payload.length).writeByte(type);
    return frame.writeByte(flags).writeInt(stream).writeBytes(payload);
  }

  @Test
  void dataThatComesAfterItsStreamWasResetHarmsNoOther() {
    Http2ConnectionHandler server =
        new Http2ConnectionHandlerBuilder()
            .server(true)
            .frameListener(new Http2EventAdapter())
            .build();
    EmbeddedChannel channel = new EmbeddedChannel(server);
    PacedFlowController.of(channel, Caller.unlimited(channel));
    channel.writeInbound(Http2CodecUtil.connectionPrefaceBuf());
    channel.writeInbound(frame(Http2FrameTypes.SETTINGS, 0, 0));
    for (int stream = 1; stream <= 3; stream += 2) {
      channel.writeInbound(frame(Http2FrameTypes.HEADERS, END_OF_HEADERS, stream, HEADERS));
      channel.writeInbound(frame(Http2FrameTypes.DATA, 0, stream, new byte[7]));
    }
    var context = channel.pipeline().context(server);
    var unused = server.resetStream(context, 1, Http2Error.CANCEL.code(), context.newPromise());
    channel.flush();
    channel.writeInbound(frame(Http2FrameTypes.DATA, 0, 1, new byte[300]));
    channel.writeInbound(frame(Http2FrameTypes.DATA, 0, 3, new byte[7]));
    assertThat(channel.isOpen()).isTrue();
    assertThat(server.connection().goAwaySent()).isFalse();
    assertThat(server.connection().stream(3)).isNotNull();
    channel.finishAndReleaseAll();
  }

  /** A server on that socket, whose stream 1 has begun a message of that length. */
  private static Http2Connection receiving(EmbeddedChannel channel, Caller caller, int length) {
    Http2ConnectionHandler server =
        new Http2ConnectionHandlerBuilder()
            .server(true)
            .frameListener(new Http2EventAdapter())
            .build();
    channel.freezeTime();
    channel.pipeline().addLast(server);
    PacedFlowController.of(channel, caller);
    channel.writeInbound(Http2CodecUtil.connectionPrefaceBuf());
    channel.writeInbound(frame(Http2FrameTypes.SETTINGS, 0, 0));
    channel.writeInbound(frame(Http2FrameTypes.HEADERS, END_OF_HEADERS, 1, HEADERS));
    byte[] part = ByteBuffer.allocate(10_000).putInt(1, length).array();
    channel.writeInbound(frame(Http2FrameTypes.DATA, 0, 1, part));
    channel.writeInbound(frame(Http2FrameTypes.DATA, 0, 1, new byte[10_000]));
    return server.connection();
  }

  @Test
  void aStreamGetsItsFullWindowWhenItsMessageIsAdmitted() {
    SmallAccount account = new SmallAccount(1 << 20);
    Arrival other = account.callerAt(new EmbeddedChannel()).memory().arriving(500_000, () -> {});
    EmbeddedChannel channel = new EmbeddedChannel();
    Http2Connection connection = receiving(channel, account.callerAt(channel), 400_000);
    Http2LocalFlowController windows = connection.local().flowController();
    assertThat(windows.windowSize(connection.connectionStream())).isGreaterThan(4_000_000);
    assertThat(windows.windowSize(connection.stream(1))).isLessThan(64 * 1024);
    other.end();
    channel.runPendingTasks();
    assertThat(windows.windowSize(connection.stream(1))).isGreaterThan(4_000_000);
    channel.finishAndReleaseAll();
  }

  @Test
  void aPausedSocketIsReadAgainWhenMemoryIsNoLongerTight() {
    SmallAccount account = new SmallAccount(1 << 20);
    ConnectionMemory other = account.callerAt(new EmbeddedChannel()).memory();
    other.arriving(500_000, () -> {});
    other.countReceived(300_000);
    EmbeddedChannel channel = new EmbeddedChannel();
    receiving(channel, account.callerAt(channel), 400_000);
    assertThat(channel.config().isAutoRead()).isFalse();
    other.countReceived(-300_000);
    letWaitersLook(channel);
    assertThat(channel.config().isAutoRead()).isTrue();
    channel.finishAndReleaseAll();
  }

  @Test
  void aMessageThatCameBeforeItHadRoomLeavesNoTimer() {
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.freezeTime();
    ConnectionMemory memory = new SmallAccount(100_000).callerAt(channel).memory();
    InboundStream first = new InboundStream(memory, bytes -> {});
    InboundStream second = new InboundStream(memory, bytes -> {});
    int length = 100_000;
    ByteBuf message = Unpooled.buffer().writeByte(0).writeInt(length).writeZero(length);
    first.received(message, 0);
    assertThat(first.taken(length)).isFalse();
    second.received(message, 0);
    assertThat(second.taken(length)).as("held back").isTrue();
    assertThat(second.taken(5)).isFalse();
    channel.advanceTimeBy(1, TimeUnit.MINUTES);
    assertThat(channel.runScheduledPendingTasks()).as("nothing is to come").isEqualTo(-1);
    first.close();
    second.close();
    channel.finishAndReleaseAll();
  }

  private static void letWaitersLook(EmbeddedChannel channel) {
    channel.advanceTimeBy(1, TimeUnit.SECONDS);
    channel.runPendingTasks();
    channel.runPendingTasks();
  }

  @Test
  void whatAWaitingStreamMaySendIsCharged() {
    SmallAccount account = new SmallAccount(1 << 20);
    ConnectionMemory memory = account.callerAt(new EmbeddedChannel()).memory();
    ByteBuf begun = Unpooled.buffer().writeByte(0).writeInt(500_000).writeZero(100_000);
    List<InboundStream> streams = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      streams.add(new InboundStream(memory, bytes -> {}));
      streams.getLast().received(begun, 0);
      streams.getLast().taken(begun.readableBytes());
    }
    assertThat(account.used()).isBetween(790_000L, 800_000L);
    streams.forEach(InboundStream::close);
    assertThat(account.used()).isZero();
  }

  @Test
  void aClientThatHadToWaitIsNotStalled() {
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.freezeTime();
    SmallAccount account = new SmallAccount(100_000);
    ConnectionMemory memory = account.callerAt(channel).memory();
    int length = 100_000;
    ByteBuf begun = Unpooled.buffer().writeByte(0).writeInt(length).writeZero(1000);
    List<InboundStream> streams = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      InboundStream stream = new InboundStream(memory, bytes -> {});
      stream.received(begun, 0);
      assertThat(stream.taken(1000)).as("stream %d waits", i).isEqualTo(i > 0);
      streams.add(stream);
    }
    account.pass(Duration.ofMinutes(1));
    streams.get(0).close();
    letWaitersLook(channel);
    letWaitersLook(channel);
    assertThat(channel.isOpen()).as("the second may go on").isTrue();
    account.pass(Duration.ofMinutes(1));
    letWaitersLook(channel);
    assertThat(channel.isOpen()).as("now it is the client that sends nothing").isFalse();
  }
}
