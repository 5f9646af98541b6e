// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.set;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/**
 * Ports that stay free while their member is down. They are below the ephemeral range, so no
 * outgoing connection takes one, and each process has a block of its own, which it claims by
 * listening on the block's first port. Fixtures and scripts with fixed ports use higher ones.
 */
public final class Ports {
  private static final int FIRST = 20_000;
  private static final int END = 26_000;
  private static final int BLOCK = 300;

  private static ServerSocket claim;
  private static int given;

  private Ports() {}

  /** A free port that this process has not given out for a long time. */
  public static synchronized int next() throws IOException {
    for (int first = FIRST; claim == null && first < END; first += BLOCK) {
      claim = bind(first);
    }
    for (int attempt = 0; claim != null && attempt < BLOCK; attempt++) {
      try (ServerSocket free = bind(claim.getLocalPort() + 1 + given++ % (BLOCK - 1))) {
        if (free != null) {
          return free.getLocalPort();
        }
      }
    }
    throw new IOException("no port is free");
  }

  /** The first of so many consecutive ports. */
  public static synchronized int next(int count) throws IOException {
    int first = next();
    for (int i = 1; i < count; i++) {
      if (next() != first + i) {
        return next(count);
      }
    }
    return first;
  }

  /** Returns null if the port is taken. */
  private static ServerSocket bind(int port) throws IOException {
    ServerSocket socket = new ServerSocket();
    try {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return socket;
    } catch (BindException taken) {
      socket.close();
      return null;
    }
  }
}
