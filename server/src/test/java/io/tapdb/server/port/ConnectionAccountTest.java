// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How sockets share their memory. */
class ConnectionAccountTest {
  private static final int MEGABYTE = 1 << 20;
  private static final int LIMIT = 96 * MEGABYTE;
  private static final int LONG = 15 * MEGABYTE;
  private static final Duration STALL = Duration.ofSeconds(6);

  private final SmallAccount account = new SmallAccount(LIMIT);
  private final List<Socket> sockets = new ArrayList<>();

  /** Keeps replies back until a flush, as the flow control of HTTP/2 does. */
  private static final class Framing extends ChannelOutboundHandlerAdapter {
    private final List<ChannelPromise> pending = new ArrayList<>();
    private ChannelHandlerContext context;

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
      context = added;
    }

    @Override
    public void write(ChannelHandlerContext from, Object message, ChannelPromise promise) {
      pending.add(promise);
    }

    @Override
    public void flush(ChannelHandlerContext from) {
      pending.forEach(ChannelPromise::trySuccess);
      pending.clear();
    }
  }

  private final class Socket {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Caller caller = account.callerAt(channel);
    private final ConnectionMemory memory = caller.memory();

    private final Framing frames = new Framing();

    Socket() {
      channel.freezeTime();
      channel.pipeline().addLast(frames);
      memory.open();
      channel.closeFuture().addListener(closed -> memory.close());
      sockets.add(this);
    }

    /** Whether a long reply gets room; the client does not read it. */
    boolean hoard() {
      boolean fits = memory.reserveReply(LONG, false) != ConnectionMemory.NO_ROOM;
      if (fits) {
        write(ConnectionMemory.STEP_BYTES);
      }
      return fits;
    }

    void write(int bytes) {
      var unused = channel.write(Unpooled.wrappedBuffer(new byte[bytes]));
    }

    /** Lets 64 KiB pass the socket, while more is left. */
    void readALittle() {
      var unused = frames.context.writeAndFlush(Unpooled.wrappedBuffer(new byte[64 * 1024]));
    }

    Arrival send(int megabytes) {
      return memory.arriving((long) megabytes * MEGABYTE, () -> {});
    }
  }

  private void pass(Duration time) {
    account.pass(time);
    sockets.forEach(each -> each.channel.advanceTimeBy(time.toNanos(), TimeUnit.NANOSECONDS));
    for (int round = 0; round < 3; round++) {
      sockets.forEach(each -> each.channel.runPendingTasks());
    }
  }

  @AfterEach
  void nothingIsLeft() {
    sockets.forEach(each -> each.channel.finishAndReleaseAll());
    assertThat(account.memory().node().used()).isZero();
  }

  @Test
  void writesCountUntilTheyAreSent() {
    Socket client = new Socket();
    client.write(1000);
    assertThat(account.used()).as("one short reply").isZero();
    for (int i = 0; i < 100; i++) {
      client.write(1000);
    }
    assertThat(account.used()).isGreaterThan(100_000);
    client.channel.flush();
    assertThat(account.used()).isZero();
  }

  @Test
  void manyRepliesOfOneConnectionLeaveRoomForAReader() {
    Socket hoarder = new Socket();
    assertThat(IntStream.range(0, 1000).filter(any -> hoarder.hoard())).hasSize(4);
    assertThat(new Socket().hoard()).isTrue();
  }

  @Test
  void firstRepliesOfManyConnectionsAreBoundedAndGiveWayToAReader() {
    assertThat(IntStream.range(0, 30).filter(any -> new Socket().hoard())).hasSize(6);
    pass(STALL);
    assertThat(new Socket().hoard()).isTrue();
    pass(Duration.ZERO);
    assertThat(sockets).filteredOn(each -> !each.channel.isOpen()).hasSize(1);
    assertThat(account.used()).isLessThanOrEqualTo(LIMIT);
  }

  @Test
  void aSlowReaderIsNotClosedForOthers() {
    IntStream.range(0, 6).forEach(any -> new Socket().hoard());
    for (int i = 0; i < 10; i++) {
      pass(Duration.ofSeconds(3));
      sockets.forEach(Socket::readALittle);
    }
    pass(Duration.ofSeconds(3));
    assertThat(new Socket().hoard()).isFalse();
    assertThat(sockets).noneMatch(each -> each.memory.isClosing());
  }

  @Test
  void nobodyIsClosedForAClientThatDoesNotReadEither() {
    IntStream.range(0, 4).forEach(any -> new Socket().hoard());
    pass(STALL);
    assertThat(sockets.getFirst().hoard()).isFalse();
    assertThat(sockets).noneMatch(each -> each.memory.isClosing());
  }

  @Test
  void nobodyIsClosedInVain() {
    new Socket().write(MEGABYTE);
    pass(STALL);
    IntStream.range(0, 7).forEach(any -> new Socket().hoard());
    assertThat(sockets).noneMatch(each -> each.memory.isClosing());
  }

  @Test
  void aClientIsNotBlamedWhileItsSocketIsNotRead() {
    new Socket().send(40);
    Socket waiting = new Socket();
    waiting.hoard();
    new Socket().hoard();
    waiting.send(40);
    assertThat(waiting.memory.decidePause()).isTrue();
    account.pass(STALL);
    assertThat(waiting.memory.isStalled()).isFalse();
  }

  @Test
  void repliesToWritesAreNeverRefusedButTheirHoarderIsClosed() {
    Socket reader = new Socket();
    Socket hoarder = new Socket();
    reader.hoard();
    while (!hoarder.memory.isClosing()) {
      assertThat(account.used()).isLessThanOrEqualTo(LIMIT + ConnectionAccount.OVERDRAFT_BYTES);
      assertThat(hoarder.memory.reserveReply(LONG, true)).isEqualTo(LONG);
    }
    pass(Duration.ZERO);
    assertThat(hoarder.channel.isOpen()).isFalse();
    assertThat(reader.channel.isOpen()).isTrue();
  }

  @Test
  void membersUseTheReserveAndNeverWait() {
    new Socket().send(40);
    Socket member = new Socket();
    member.memory.belongsToMember();
    assertThat(member.send(40).isAdmitted()).isTrue();
    assertThat(member.hoard()).isTrue();
    assertThat(account.memory().reserve().used()).isGreaterThan(LONG);
  }

  @Test
  void messagesThatDoNotFitWaitInOrder() {
    Arrival first = new Socket().send(30);
    Arrival second = new Socket().send(25);
    Arrival third = new Socket().send(10);
    assertThat(first.isAdmitted()).isTrue();
    assertThat(second.isAdmitted()).isFalse();
    assertThat(third.isAdmitted()).as("would fit, but another came before").isFalse();
    assertThat(new Socket().send(1).isAdmitted()).as("too short to delay them").isTrue();

    first.end();
    pass(Duration.ZERO);
    assertThat(second.isAdmitted()).isTrue();
    assertThat(third.isAdmitted()).isTrue();
  }

  @Test
  void aSlowUploadHoldsUpOthersOnlyForSeconds() {
    Arrival slow = new Socket().send(46);
    Arrival next = new Socket().send(16);
    Arrival tooMuch = new Socket().send(16);
    assertThat(next.isAdmitted()).isFalse();
    for (int i = 0; i < 10; i++) {
      slow.received(MEGABYTE);
      pass(Duration.ofMillis(250));
    }
    assertThat(next.isAdmitted()).isTrue();
    assertThat(tooMuch.isAdmitted()).isFalse();
  }

  @Test
  void shortWritesThatNobodyWatchesCountWhenTheyPileUp() {
    EmbeddedChannel channel = new EmbeddedChannel();
    account.callerAt(channel).memory().open();
    for (int i = 0; i < 100; i++) {
      var unused = channel.write(Unpooled.wrappedBuffer(new byte[1000]), channel.voidPromise());
    }
    assertThat(account.used()).isGreaterThan(100_000);
    channel.flush();
    channel.finishAndReleaseAll();
  }

  @Test
  void aMessageLargerThanTheLimitIsAdmittedAlone() {
    Arrival huge = new Socket().send(1000);
    Arrival next = new Socket().send(10);
    assertThat(huge.isAdmitted()).isTrue();
    next.end();
    huge.end();
    pass(Duration.ZERO);
    assertThat(next.isAdmitted()).as("it left while it waited").isFalse();
    assertThat(account.used()).isZero();
  }

  @Test
  void stalledMessagesAreDroppedIfOthersWait() {
    Socket stalled = new Socket();
    Socket busy = new Socket();
    stalled.send(20);
    Arrival coming = busy.send(20);
    pass(Duration.ofMinutes(1));
    assertThat(stalled.channel.isOpen()).as("nobody waits").isTrue();

    coming.received(MEGABYTE);
    new Socket().send(20);
    pass(Duration.ofSeconds(1));
    assertThat(stalled.channel.isOpen()).isFalse();
    assertThat(busy.channel.isOpen()).isTrue();
  }

  @Test
  void messagesThatShareASlowSocketAreNotStalled() {
    Socket slow = new Socket();
    slow.send(20);
    Arrival coming = slow.send(20);
    new Socket().send(20);
    account.pass(STALL);
    coming.received(MEGABYTE);
    pass(Duration.ofSeconds(1));
    assertThat(slow.channel.isOpen()).isTrue();

    account.pass(Duration.ofMinutes(1));
    coming.received(MEGABYTE);
    pass(Duration.ofSeconds(1));
    assertThat(slow.channel.isOpen()).as("the first has never moved").isFalse();
  }

  @Test
  void requestsThatComeOneByOneNeverWaitForATurn() {
    SocketPacer pacer = new Socket().caller.pacer();
    for (int i = 0; i < 100; i++) {
      account.pass(Duration.ofSeconds(1));
      assertThat(pacer.mayStart()).isTrue();
      pacer.endOfReading();
    }
  }

  @Test
  void pipelinedRequestsTakeTurnsWithOtherSockets() {
    Socket client = new Socket();
    SocketPacer pacer = client.caller.pacer();
    List<Integer> done = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      int number = i;
      Runnable request =
          () -> {
            account.pass(Duration.ofMillis(3));
            done.add(number);
          };
      if (pacer.mayStart()) {
        request.run();
      } else {
        pacer.inNextTurn(request);
      }
    }
    assertThat(done).hasSizeLessThan(10);
    pass(Duration.ZERO);
    assertThat(done).hasSize(100).isSorted();
  }
}
