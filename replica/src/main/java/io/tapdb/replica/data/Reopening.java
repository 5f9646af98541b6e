// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.Engine;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData.Change;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;
import java.io.IOException;

/**
 * Closes the data of a node, changes their files, and opens them again. While the last entries or a
 * new oplog have no room, the data stay unavailable. Any other failure stops the node.
 */
final class Reopening {
  private static final int LOG_NO_ROOM = 7310934;
  private static final long RETRY_MILLIS = 1000;

  private final NodeData data;
  private final NodePorts ports;
  private final UseCount uses;
  private volatile boolean waitingForRoom;

  /** The engine that an unfinished reopen has closed, or null. */
  private volatile Engine closed;

  Reopening(NodeData data, NodePorts ports, UseCount uses) {
    this.data = data;
    this.ports = ports;
    this.uses = uses;
  }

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
        .then(() -> close(old, preparation, change, done));
  }

  /**
   * Ends the wait for room at a shutdown. Unless the workers are quiet, a retry may use the files.
   */
  void abandon(OpenData present, boolean quiet) throws IOException {
    if (quiet) {
      present.halt();
      release(present, false);
    }
  }

  /** Like {@link OpenData#release}, at whichever step a reopen has stopped. */
  void release(OpenData present, boolean commit) throws IOException {
    if (present.engine().equals(closed)) {
      present.oplog().closeFiles();
    } else {
      present.release(commit && !waitingForRoom);
    }
  }

  private void close(OpenData old, Change preparation, Change change, Runnable done) {
    try {
      old.closeForChange();
      closed = old.engine();
      preparation.make(old.oplog());
    } catch (IOException failed) {
      if (closed == null && failed instanceof DiskFullException) {
        waitForRoom(failed, () -> close(old, preparation, change, done));
      } else {
        ports.onFault().accept(failed);
      }
      return;
    }
    attempt(old, old.oplog().last(), change, done);
  }

  private void attempt(OpenData old, OpTime last, Change change, Runnable done) {
    try {
      change.make(old.oplog());
      old.oplog().close();
      data.openAgain(last);
    } catch (NoRoomForLogException full) {
      waitForRoom(full, () -> attempt(old, last, change, done));
      return;
    } catch (IOException failed) {
      ports.onFault().accept(failed);
      return;
    }
    closed = null;
    waitingForRoom = false;
    uses.open();
    done.run();
  }

  private void waitForRoom(IOException full, Runnable retry) {
    if (!waitingForRoom) {
      waitingForRoom = true;
      ports
          .log()
          .warn(
              NodeLog.Component.STORAGE,
              LOG_NO_ROOM,
              "The disk has no room for the oplog; waiting for space",
              new DocWriter().put("error", String.valueOf(full.getMessage())));
    }
    ports.workers().reserve().schedule(RETRY_MILLIS, retry);
  }
}
