// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Limits;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.server.port.Caller;
import io.tapdb.server.port.SmallAccount;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Memory limits of long messages that wait to be compressed or decompressed. */
class LongMessagesTest {
  private static final int ROOM = 5_000_000;
  private static final Doc LONG =
      new DocWriter().put("ping", 1).put("pad", "-".repeat(3_000_000)).build();

  private final Queue<Runnable> packers = new ArrayDeque<>();
  private final List<ReplySink> begun = new ArrayList<>();
  private final List<NodeLog.Event> events = new ArrayList<>();
  private final SmallAccount account = new SmallAccount(ROOM);
  private final WireContext context =
      new WireContext(
          (from, database, bytes, sink) -> {
            begun.add(sink);
            return null;
          },
          Limits.ofHeap(1 << 30),
          events::add,
          packers::add);
  private final EmbeddedChannel one = connect(1);
  private final EmbeddedChannel two = connect(2);

  private EmbeddedChannel connect(int id) {
    EmbeddedChannel channel = new EmbeddedChannel();
    Caller caller = account.callerAt(channel);
    caller.memory().open();
    Connection connection = new Connection(id, "127.0.0.1:" + (50_000 + id));
    channel.pipeline().addLast(new WireConnection(context, connection, caller));
    return channel;
  }

  @AfterEach
  void nothingIsLeft() {
    one.finishAndReleaseAll();
    two.finishAndReleaseAll();
    assertThat(account.used()).isZero();
  }

  private static void send(EmbeddedChannel to, Doc command) {
    byte[] message = WireClient.message(1, Header.OP_MSG, WireClient.body(0, command));
    to.writeInbound(Unpooled.wrappedBuffer(message));
  }

  private static Doc reply(EmbeddedChannel from) {
    from.runPendingTasks();
    byte[] bytes = new byte[0];
    for (ByteBuf part = from.readOutbound(); part != null; part = from.readOutbound()) {
      bytes = WireClient.join(bytes, ByteBufUtil.getBytes(part));
      part.release();
    }
    return Doc.at(bytes, 21);
  }

  @Test
  void aLongRequestCountsUntilItIsBegun() {
    send(one, LONG);
    assertThat(begun).isEmpty();
    assertThat(account.used()).isBetween(3_000_000L, 3_100_000L);
    packers.remove().run();
    assertThat(begun).hasSize(1);
    assertThat(account.used()).isZero();
  }

  @Test
  void aCompressedRequestWaitsForTheRoomToBeUnpackedEvenIfItsClientHasLeft() throws IOException {
    send(one, LONG);
    byte[] plain = WireClient.message(1, Header.OP_MSG, WireClient.body(OpMsg.MORE_TO_COME, LONG));
    two.writeInbound(Unpooled.wrappedBuffer(WireClient.packed(plain, Compression.ZLIB)));
    var unused = two.pipeline().close();
    two.runPendingTasks();
    packers.remove().run();
    assertThat(packers).isEmpty();

    two.runPendingTasks();
    packers.remove().run();
    assertThat(begun).hasSize(2);
    begun.forEach(sink -> sink.reply(Doc.EMPTY));
  }

  @Test
  void whatFollowsALongRequestIsNotLost() {
    byte[] first = WireClient.message(1, Header.OP_MSG, WireClient.body(0, LONG));
    byte[] next = WireClient.message(2, Header.OP_MSG, WireClient.body(0, Doc.EMPTY));
    one.writeInbound(Unpooled.wrappedBuffer(WireClient.join(first, next)));
    packers.remove().run();
    begun.getFirst().reply(new DocWriter().put("n", 1).build());
    assertThat(begun).hasSize(2);
    assertThat(reply(one).get("n").int32()).isEqualTo(1);
  }

  @Test
  void aLongReplyCountsBeforeItIsPacked() {
    send(one, Doc.EMPTY);
    send(two, Doc.EMPTY);
    begun.get(0).reply(LONG);
    assertThat(account.used()).isEqualTo(LONG.length());
    begun.get(1).reply(LONG);
    assertThat(packers).as("there is no room for the other").hasSize(1);
    assertThat(reply(two).get("codeName").string()).isEqualTo("ResourceExhausted");
    packers.remove().run();
    assertThat(reply(one).length()).isEqualTo(LONG.length());
    send(two, Doc.EMPTY);
    assertThat(begun).as("the connection goes on").hasSize(3);
  }

  @Test
  void aClientThatLeavesBeforeItsReplyIsPackedTakesNoRoom() {
    send(one, Doc.EMPTY);
    begun.getFirst().reply(LONG);
    var unused = one.close();
    packers.remove().run();
    assertThat(account.used()).isZero();
  }

  @Test
  void wantOfMemoryEndsOneConnection() {
    one.config().setAllocator(new NoMemory());
    send(one, Doc.EMPTY);
    begun.getFirst().reply(LONG);
    packers.remove().run();
    assertThat(one.isOpen()).isFalse();
    assertThat(two.isOpen()).isTrue();
    assertThat(events).hasSize(1);
  }

  /** Refuses large buffers. */
  private static final class NoMemory extends PooledByteBufAllocator {
    /** A part counts like the whole reply. */
    @Override
    public ByteBuf ioBuffer(int bytes, int most) {
      return ioBuffer(LONG.length());
    }

    @Override
    public ByteBuf ioBuffer(int bytes) {
      if (bytes > 1_000_000) {
        throw new OutOfMemoryError("none of " + bytes + " bytes");
      }
      return super.ioBuffer(bytes);
    }
  }
}
