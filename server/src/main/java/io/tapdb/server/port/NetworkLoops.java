// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;

/**
 * The event loops of clients' connections. Workers hand them replies as tasks, and Netty would run
 * those for a second before it reads a socket again. These loops give their tasks one turn in each
 * round, as long as that of the {@link BusySockets}, or as the reading took for which they waited.
 */
final class NetworkLoops extends MultiThreadIoEventLoopGroup {
  NetworkLoops(int threads) {
    super(threads, new DefaultThreadFactory("network", true), NioIoHandler.newFactory());
  }

  @Override
  protected IoEventLoop newChild(Executor thread, IoHandlerFactory sockets, Object... unused) {
    return new Loop(this, thread, sockets);
  }

  /** Netty's own limit is checked after every 64th task, and one may send a thousand replies. */
  private static final class Loop extends SingleThreadIoEventLoop {
    private boolean begun;
    private boolean cutShort;
    private long endNanos;

    Loop(IoEventLoopGroup group, Executor thread, IoHandlerFactory sockets) {
      super(group, thread, sockets);
    }

    @Override
    protected boolean runAllTasks(long timeoutNanos) {
      begun = false;
      return super.runAllTasks(timeoutNanos);
    }

    /** Null ends the turn; the loop does not sleep while tasks are left. */
    @Override
    protected Runnable pollTask() {
      if (!hasTasks()) {
        cutShort = false;
        return null;
      }
      long now = System.nanoTime();
      if (!begun) {
        begun = true;
        endNanos = now + Math.max(BusySockets.TURN_NANOS, cutShort ? now - endNanos : 0);
      }
      cutShort = now - endNanos >= 0;
      if (cutShort) {
        endNanos = now;
        return null;
      }
      return super.pollTask();
    }
  }
}
