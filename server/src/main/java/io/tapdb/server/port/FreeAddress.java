// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.List;

/** Checks early in the start that the addresses to listen on are free. */
public final class FreeAddress {
  private FreeAddress() {}

  /**
   * Binds each address for a moment without listening, so that clients are still refused.
   *
   * @throws IOException if that fails; the message names the address
   */
  public static void check(List<InetSocketAddress> addresses) throws IOException {
    check(addresses, "--port");
  }

  /** The same for the port that another flag sets. */
  public static void check(List<InetSocketAddress> addresses, String flag) throws IOException {
    for (InetSocketAddress address : addresses) {
      try {
        bind(address);
      } catch (IOException refused) {
        throw taken(address, flag, refused);
      }
    }
  }

  /** Whether this machine has that address. */
  static boolean isOwn(InetAddress address) {
    try {
      bind(new InetSocketAddress(address, 0));
      return true;
    } catch (IOException ofAnotherMachine) {
      return false;
    }
  }

  private static void bind(InetSocketAddress address) throws IOException {
    try (SocketChannel socket = SocketChannel.open()) {
      socket.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address);
    }
  }

  static IOException taken(InetSocketAddress address, String flag, Throwable cause) {
    return new IOException(
        "cannot listen on "
            + address.getHostString()
            + ":"
            + address.getPort()
            + ": "
            + cause.getMessage()
            + "; stop the process that uses the port, or give another "
            + flag,
        cause);
  }
}
