// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.http;

import io.netty.channel.Channel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Bounds the connections of a port and their unsent bytes. Room is made by closing those that have
 * been quiet longest, so stalled clients never keep a probe out. Confined to the event loop.
 */
final class OpenConnections {
  static final int MAX_CONNECTIONS = 128;
  static final int MAX_UNSENT_BYTES = 8 << 20;

  /** The unsent bytes of each, in the order of their last activity. */
  private final Map<Channel, Integer> open = new LinkedHashMap<>();

  private long unsent;

  /** Notes that a connection has got on, and how much it has to send now. */
  void active(Channel connection, int bytes) {
    remove(connection);
    if (open.size() == MAX_CONNECTIONS) {
      close(open.keySet().iterator().next());
    }
    while (bytes > 0 && unsent > 0 && unsent + bytes > MAX_UNSENT_BYTES) {
      close(open.keySet().stream().filter(each -> open.get(each) > 0).findFirst().orElseThrow());
    }
    open.put(connection, bytes);
    unsent += bytes;
  }

  void remove(Channel connection) {
    unsent -= Objects.requireNonNullElse(open.remove(connection), 0);
  }

  /** Closes at once; TLS would first wait for the client to read. */
  void close(Channel connection) {
    remove(connection);
    connection.unsafe().close(connection.unsafe().voidPromise());
  }
}
