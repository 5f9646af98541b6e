// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.tapdb.testkit.Delays;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NetworkLoopsTest {
  private static final int TASKS = 50;

  private final NetworkLoops loops = new NetworkLoops(1);
  private final EventLoop loop = loops.next();
  private final AtomicInteger done = new AtomicInteger();

  @AfterEach
  void stop() {
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  private void sendLongReply() {
    Delays.inject(Duration.ofMillis(2));
    done.incrementAndGet();
  }

  @Test
  void aSocketIsReadBetweenLongTasksAndNoTaskIsForgotten() throws IOException {
    CompletableFuture<Integer> doneBeforeTheRead = new CompletableFuture<>();
    try (ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      connect(listening, () -> doneBeforeTheRead.complete(done.get()));
      try (Socket client = listening.accept()) {
        loop.execute(
            () -> {
              IntStream.range(0, TASKS).forEach(task -> loop.execute(this::sendLongReply));
              sendByte(client);
            });
        assertThat(doneBeforeTheRead.join()).isLessThan(TASKS / 2);
        Eventually.until("the other tasks", () -> done.get() == TASKS);
      }
    }
  }

  private void connect(ServerSocket to, Runnable onRead) {
    new Bootstrap()
        .group(loops)
        .channel(NioSocketChannel.class)
        .handler(
            new SimpleChannelInboundHandler<ByteBuf>() {
              @Override
              protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
                onRead.run();
              }
            })
        .connect(to.getLocalSocketAddress())
        .syncUninterruptibly();
  }

  private static void sendByte(Socket from) {
    try {
      from.getOutputStream().write(0);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
