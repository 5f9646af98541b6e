// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.Engine;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;
import java.io.IOException;

/**
 * The steps that save and close the data when a node stops, even if the disk is full or requests
 * have not ended.
 */
final class DataShutdown {
  private static final int LOG_NOT_FLUSHED = 7310041;
  private static final int LOG_NOT_CLOSED = 7310045;
  private static final int LOG_NOT_COMMITTED = 7310046;

  private final OpenData data;
  private final NodePorts ports;

  DataShutdown(OpenData data, NodePorts ports) {
    this.data = data;
    this.ports = ports;
  }

  /** Stops the committer and makes the rest of the oplog durable. */
  void commit() throws IOException {
    data.committer().close();
    commitRest(data.oplog());
  }

  /** Stops the flusher and flushes what is stable. */
  void flush(boolean isPointless) {
    if (isPointless) {
      // the store is lost with the process, or damaged
      data.flusher().close();
    } else {
      data.engine().maintenance().seal();
      data.flusher().close();
      flushRest(data.engine());
    }
  }

  /**
   * Closes the stores and the oplog, unless they may still be read.
   *
   * @param quiet whether the workers have ended
   * @param unused whether no task is inside {@link NodeData#use}
   */
  void closeFiles(boolean quiet, boolean unused) throws IOException {
    if (quiet && unused) {
      data.engine().close();
    } else {
      // some tasks still read; the files are complete, and the end of the process closes them
      warn(
          LOG_NOT_CLOSED,
          "Some requests did not end in time; the stores stay open until the process ends",
          new DocWriter());
    }
    if (unused && !data.oplog().isDiskFull()) {
      data.oplog().close();
    } else {
      commitRest(data.oplog());
    }
  }

  /**
   * Entries for which there is no room now are lost with the process; they were never reported as
   * durable.
   */
  private void commitRest(Oplog oplog) throws IOException {
    try {
      oplog.commit();
      oplog.markForced();
    } catch (DiskFullException full) {
      warn(
          LOG_NOT_COMMITTED,
          "The disk is full: the last entries of the oplog could not be written before the end",
          new DocWriter()
              .put("after", oplog.durable().toString())
              .put("upTo", oplog.last().toString()));
    }
  }

  /**
   * Everything that is not flushed is in the oplog, so a failing disk only makes the next start
   * slower.
   */
  private void flushRest(Engine engine) {
    try {
      boolean more = true;
      while (more) {
        more = engine.maintenance().maintain(ports.clock().millis());
      }
    } catch (IOException | DamagedDataException refused) {
      warn(
          LOG_NOT_FLUSHED,
          "Not everything could be flushed; the next start replays it from the oplog",
          new DocWriter().put("error", String.valueOf(refused.getMessage())));
    }
  }

  private void warn(int id, String message, DocWriter facts) {
    ports.log().warn(NodeLog.Component.STORAGE, id, message, facts);
  }
}
