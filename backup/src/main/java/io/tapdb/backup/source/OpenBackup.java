// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.source;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.store.Checkpoint;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.OplogHold;
import io.tapdb.replica.history.ServedBackups;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;

/** The checkpoints of one backup that a node keeps ready. Thread-safe. */
final class OpenBackup implements Closeable {
  private static final int BUFFER_BYTES = 1 << 20;

  private final Map<String, Checkpoint> parts;
  private final OplogHold hold;
  private volatile long usedNanos;
  private volatile OpTime seen;
  private volatile long begunMillis;
  private volatile long asOfMillis;

  OpenBackup(Map<String, Checkpoint> parts, OplogHold hold, long nowNanos) {
    this.parts = parts;
    this.hold = hold;
    this.usedNanos = nowNanos;
  }

  void begun(long nowMillis, BackupManifest.End moment) {
    begunMillis = nowMillis;
    asOfMillis = moment.millis();
  }

  void addTo(ServedBackups served, long bytes) {
    served.completed(begunMillis, asOfMillis, bytes);
  }

  long usedNanos() {
    return usedNanos;
  }

  OpenBackup used(long nowNanos) {
    usedNanos = nowNanos;
    return this;
  }

  /**
   * A chunk of a file, as a reply.
   *
   * @param newest the newest entry of the node
   */
  DocWriter read(String part, String file, long offset, int bytes, OpTime newest)
      throws IOException {
    OpTime before = seen;
    seen = newest;
    Checkpoint files = part(part);
    return BackupRequests.data(
            bytes, (into, from, length) -> files.read(file, offset, into, from, length))
        .put(BackupRequests.BUSY, before != null && !before.equals(newest));
  }

  String checksum(String part, String file) throws IOException {
    FileSum sum = new FileSum();
    byte[] buffer = LargeBuffers.allocate(BUFFER_BYTES);
    int read;
    do {
      read = part(part).read(file, sum.bytes(), buffer, 0, buffer.length);
      sum.add(buffer, 0, read);
    } while (read == buffer.length);
    return sum.text();
  }

  private Checkpoint part(String name) {
    Checkpoint part = parts.get(name);
    if (part == null) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "the backup has no part '" + name + "'");
    }
    return part;
  }

  @Override
  public void close() {
    hold.close();
    for (Checkpoint each : parts.values()) {
      try {
        each.close();
      } catch (IOException refused) {
        // no backup depends on it
      }
    }
  }
}
