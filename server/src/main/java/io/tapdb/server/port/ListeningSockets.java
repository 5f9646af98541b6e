// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** The sockets that accept connections: one for each address, all with the same port. */
public final class ListeningSockets {
  /** How often a free port is tried that another process may have on one of the addresses. */
  private static final int ATTEMPTS = 10;

  private final List<Channel> sockets = new ArrayList<>();

  private final String flag;

  private ListeningSockets(String flag) {
    this.flag = flag;
  }

  /**
   * Opens the sockets.
   *
   * @param addresses all with the same port; 0 picks one that is free on all of them
   * @param flag the one that sets the port, for messages
   * @throws IOException if an address cannot be bound; none is then
   */
  public static ListeningSockets open(
      ServerBootstrap bootstrap, List<InetSocketAddress> addresses, String flag)
      throws IOException {
    boolean anyPort = addresses.getFirst().getPort() == 0 && addresses.size() > 1;
    for (int attempt = 1; ; attempt++) {
      ListeningSockets opened = new ListeningSockets(flag);
      try {
        for (InetSocketAddress address : addresses) {
          opened.add(bootstrap, address);
        }
        return opened;
      } catch (IOException taken) {
        opened.close();
        if (!anyPort || attempt == ATTEMPTS) {
          throw taken;
        }
      }
    }
  }

  private void add(ServerBootstrap bootstrap, InetSocketAddress wanted) throws IOException {
    InetSocketAddress address =
        sockets.isEmpty() ? wanted : new InetSocketAddress(wanted.getAddress(), port());
    FreeAddress.check(List.of(address), flag);
    var bound = bootstrap.bind(address).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw FreeAddress.taken(address, flag, bound.cause());
    }
    sockets.add(bound.channel());
  }

  public int port() {
    return ((InetSocketAddress) sockets.getFirst().localAddress()).getPort();
  }

  public void close() {
    sockets.forEach(socket -> socket.close().awaitUninterruptibly());
  }
}
