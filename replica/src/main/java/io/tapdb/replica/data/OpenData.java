// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.ErrorCode;
import io.tapdb.engine.Engine;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.port.NodePorts;
import java.io.IOException;
import java.util.function.Consumer;

/** The parts of {@link NodeData} that are replaced together when the data are reopened. */
record OpenData(
    Engine engine,
    Oplog oplog,
    OplogJournal journal,
    NodeMaintenance maintenance,
    NodePorts.Threads.Background committer,
    NodePorts.Threads.Background flusher) {

  /** Starts the background tasks of data that have been opened. */
  static OpenData start(
      DataOpening opened,
      OplogJournal journal,
      NodeMaintenance maintenance,
      NodePorts ports,
      SyncTimes syncs,
      Consumer<OpTime> onDurable) {
    if (opened.keepsStore()) {
      maintenance.keepFiles();
    }
    NodePorts.Threads.Background committer =
        ports.threads().committer(opened.oplog(), syncs, onDurable, ports.onFault());
    NodePorts.Threads.Background flusher =
        ports.threads().flusher(maintenance, maintenance, ports.onFault());
    journal.open(opened.oplog(), committer::wake, flusher::wake);
    return new OpenData(opened.engine(), opened.oplog(), journal, maintenance, committer, flusher);
  }

  /**
   * Lets nothing change any more but the oplog, which takes entries of other members.
   *
   * @param isMember whether drivers are to look for another node; that interrupts their reads too
   */
  void freeze(boolean isMember) {
    maintenance.freeze();
    engine.freeze(
        isMember ? ErrorCode.INTERRUPTED_AT_SHUTDOWN : ErrorCode.DATA_CORRUPTION_DETECTED);
  }

  /** Stops committer and flusher, without their last round. */
  void halt() {
    committer.close();
    flusher.close();
  }

  /** Closes all but the oplog, without flushing. Can be repeated if the disk is full. */
  void closeForChange() throws IOException {
    halt();
    oplog.commit();
    engine.close();
  }

  /**
   * Closes the files after {@link #halt}, without flushing.
   *
   * @param commit whether pending entries of the oplog are written, unlike in a crash
   */
  void release(boolean commit) throws IOException {
    engine.close();
    if (commit) {
      oplog.close();
    } else {
      oplog.closeFiles();
    }
  }
}
