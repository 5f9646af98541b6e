// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData.Change;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;
import java.io.IOException;

/**
 * Closes the data of a node, changes their files, and opens them again. While a new oplog has no
 * room the data stay closed, because the old one is gone. Any other failure stops the node.
 */
final class Reopening {
  private static final int LOG_NO_ROOM = 7310934;
  private static final long RETRY_MILLIS = 1000;

  private final NodeData data;
  private final NodePorts ports;
  private final UseCount uses;
  private volatile boolean waitingForRoom;

  Reopening(NodeData data, NodePorts ports, UseCount uses) {
    this.data = data;
    this.ports = ports;
    this.uses = uses;
  }

  /** Whether the engine is closed until the disk has room for a new oplog. */
  boolean isWaitingForRoom() {
    return waitingForRoom;
  }

  /**
   * Reopens the data once no task uses them.
   *
   * @param preparation made once, before the change
   * @param change repeated for as long as it throws {@link NoRoomForLogException}
   */
  void run(OpenData old, Runnable interrupt, Change preparation, Change change, Runnable done) {
    uses.close();
    old.engine().stopWrites();
    new Draining(ports, interrupt, () -> uses.isUnused() && old.engine().isUnused())
        .then(
            () -> {
              try {
                old.closeForChange();
                preparation.make(old.oplog());
              } catch (IOException failed) {
                ports.onFault().accept(failed);
                return;
              }
              attempt(old, old.oplog().last(), change, done);
            });
  }

  private void attempt(OpenData old, OpTime last, Change change, Runnable done) {
    try {
      change.make(old.oplog());
      old.oplog().close();
      data.openAgain(last);
    } catch (NoRoomForLogException full) {
      beginWaiting(full);
      ports.workers().reserve().schedule(RETRY_MILLIS, () -> attempt(old, last, change, done));
      return;
    } catch (IOException failed) {
      ports.onFault().accept(failed);
      return;
    }
    waitingForRoom = false;
    uses.open();
    done.run();
  }

  private void beginWaiting(NoRoomForLogException full) {
    if (!waitingForRoom) {
      waitingForRoom = true;
      ports
          .log()
          .warn(
              NodeLog.Component.STORAGE,
              LOG_NO_ROOM,
              "The disk has no room for a new oplog; waiting for space",
              new DocWriter().put("error", String.valueOf(full.getMessage())));
    }
  }
}
