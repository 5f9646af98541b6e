// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import java.io.IOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import jdk.net.ExtendedSocketOptions;

/**
 * Configures TCP keepalive to find connections whose peer has vanished. By default the operating
 * system probes after two hours; here it does so after five minutes of silence and then every
 * second. Platforms that do not support this keep their defaults.
 */
final class KeepAlive {
  private static final int IDLE_SECONDS = 300;
  private static final int APART_SECONDS = 1;

  private KeepAlive() {}

  /** Sets it for all connections that will be accepted. */
  static void of(ServerBootstrap bootstrap) throws IOException {
    bootstrap.childOption(ChannelOption.SO_KEEPALIVE, true);
    try (SocketChannel any = SocketChannel.open()) {
      any.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
      atMost(bootstrap, any, ExtendedSocketOptions.TCP_KEEPIDLE, IDLE_SECONDS);
      atMost(bootstrap, any, ExtendedSocketOptions.TCP_KEEPINTERVAL, APART_SECONDS);
    }
  }

  private static void atMost(
      ServerBootstrap bootstrap, SocketChannel any, SocketOption<Integer> option, int max)
      throws IOException {
    if (any.supportedOptions().contains(option)) {
      bootstrap.childOption(NioChannelOption.of(option), Math.min(any.getOption(option), max));
    }
  }
}
