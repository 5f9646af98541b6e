// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.oplog.LogDisk;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;
import java.io.IOException;

/**
 * A small file beside the {@link MemberFiles} that is only shown to operators. So a failure to read
 * or write it is logged and stops nothing. Thread-safe.
 */
public final class NoteFile {
  private static final int LOG_FAILED = 60610;

  /** The last room on a disk is for votes and configurations. */
  private static final long MIN_FREE_BYTES = 1 << 20;

  private final String name;
  private final LogDisk disk;
  private final MemberFiles files;
  private final NodeLog log;

  public NoteFile(String name, NodePorts ports) {
    this.name = name;
    this.disk = ports.oplogDisk();
    this.files = new MemberFiles(disk);
    this.log = ports.log();
  }

  /** The content; empty if the file is missing or damaged. */
  public synchronized Doc read() {
    try {
      return disk.read(name) == null ? Doc.EMPTY : files.read(name);
    } catch (MemberFileDamagedException damaged) {
      warn("its checksum is wrong");
    } catch (IOException failed) {
      warn(failed.toString());
    }
    return Doc.EMPTY;
  }

  /** Replaces the content, and says whether that has worked. */
  public synchronized boolean write(Doc content) {
    try {
      if (disk.usableBytes() >= MIN_FREE_BYTES) {
        files.write(name, content);
        return true;
      }
      warn("the disk is full");
    } catch (IOException failed) {
      warn(failed.toString());
    }
    return false;
  }

  public synchronized void delete() {
    try {
      disk.delete(name);
    } catch (IOException failed) {
      warn(failed.toString());
    }
  }

  private void warn(String error) {
    log.warn(
        NodeLog.Component.STORAGE,
        LOG_FAILED,
        "A file of the node's history cannot be used; no data are affected",
        new DocWriter().put("file", "oplog/" + name).put("error", error));
  }
}
