// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.netty.channel.Channel;
import io.tapdb.replica.port.MemoryShares;
import io.tapdb.replica.port.NodeMemory;
import java.time.Duration;

/** An account of connections with a given limit, on a clock that the test moves. */
public final class SmallAccount {
  private final NodeMemory memory;
  private final ConnectionAccount account;
  private long nanos;

  public SmallAccount(long limit) {
    memory = NodeMemory.of(new MemoryShares(2 * limit, limit, limit, limit, limit, limit));
    account = new ConnectionAccount(memory, event -> {}, () -> nanos);
  }

  public Caller callerAt(Channel channel) {
    return Caller.chargedTo(account, channel);
  }

  public NodeMemory memory() {
    return memory;
  }

  public long used() {
    return memory.connections().used();
  }

  public void pass(Duration time) {
    nanos += time.toNanos();
  }
}
