// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.engine.catalog.WriteBlock;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.health.WritePath;
import io.tapdb.replica.node.OperationRegistry;
import io.tapdb.replica.node.WriteLock;

/** Samples everything that can stop the writes of users on this node. */
public final class WritePathProbe {
  private final NodeData data;
  private final WriteLock writeLock;
  private final OperationRegistry operations;

  public WritePathProbe(NodeData data, WriteLock writeLock, OperationRegistry operations) {
    this.data = data;
    this.writeLock = writeLock;
    this.operations = operations;
  }

  /** The current state; reads no disk. */
  public WritePath sample() {
    String[] block = {""};
    WritePath.Store[] store = {WritePath.Store.closed(data.isWaitingForRoom())};
    var unused =
        data.use(
            () -> {
              WriteBlock present = data.engine().databases().catalog().writeBlock();
              block[0] = present.isOn() ? present.reason() : "";
              store[0] =
                  new WritePath.Store(
                      data.engine().maintenance().isShortOfRoom(),
                      data.maintenance().isDiskFull(),
                      data.maintenance().stall().millis());
            });
    return new WritePath(block[0], writeLock.count(), store[0], operations.refusesNewWork());
  }
}
