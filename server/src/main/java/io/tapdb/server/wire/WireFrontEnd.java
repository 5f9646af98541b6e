// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import io.netty.channel.Channel;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Dispatcher;
import io.tapdb.replica.port.Limits;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.server.port.Caller;
import io.tapdb.server.port.PortListener;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/** The front end for the MongoDB wire protocol. */
public final class WireFrontEnd {
  private final WireContext context;
  private final AtomicLong connectionIds;
  private final List<String> compressors;

  /**
   * A front end.
   *
   * @param connectionIds source of connection ids
   * @param packers threads for encoding and decoding that would block an event loop
   * @param compressors names to offer to clients, see {@link Compressors}
   */
  public WireFrontEnd(
      Dispatcher dispatcher,
      Limits limits,
      AtomicLong connectionIds,
      NodeLog log,
      Executor packers,
      List<String> compressors) {
    this.context = new WireContext(dispatcher, limits, log, packers);
    this.connectionIds = connectionIds;
    this.compressors = compressors;
  }

  /** Whether the first four bytes of a connection are the length of a message. */
  public boolean speaks(int firstBytes) {
    int length = Integer.reverseBytes(firstBytes);
    return length >= Header.BYTES && length <= context.limits().messageBytes();
  }

  /** Takes over a connection; see {@link PortListener.Other}. */
  public void serve(Channel channel) {
    Caller caller = Caller.of(channel);
    Connection connection = caller.newConnection(connectionIds.incrementAndGet());
    PortListener.name(channel, connection);
    connection.compressors(compressors);
    connection.askForTimes();
    caller.memory().open();
    channel.pipeline().addLast(new WireConnection(context, connection, caller));
  }
}
