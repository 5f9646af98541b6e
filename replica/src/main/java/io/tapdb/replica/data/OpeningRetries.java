// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.oplog.DiskErrors;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

/**
 * Decides whether a failed read is confirmed while the data are opened. Wrong bytes are read once
 * more, and a disk that refuses reads is waited for.
 */
final class OpeningRetries {
  private static final int LOG_WAITING = 7310904;

  private final NodePorts ports;
  private final Set<Damage.Kind> repeated = EnumSet.noneOf(Damage.Kind.class);
  private boolean waits;
  private long sinceNanos;

  OpeningRetries(NodePorts ports) {
    this.ports = ports;
  }

  /** Whether the attempt that has failed at that part of the data is to be made again. */
  boolean repeats(Damage.Kind part, DamageCause cause) throws IOException {
    return (DiskErrors.isOfMedium(cause.reason()) && awaitDisk(cause)) || repeated.add(part);
  }

  private boolean awaitDisk(DamageCause cause) throws IOException {
    if (!waits) {
      waits = true;
      sinceNanos = ports.clock().nanos();
      ports
          .log()
          .warn(
              NodeLog.Component.RECOVERY,
              LOG_WAITING,
              "The disk refuses to read the data; waiting for it",
              new DocWriter()
                  .put("error", cause.reason())
                  .put("maxSeconds", DamageRecord.PATIENCE.toSeconds()));
    }
    return ports.clock().nanos() - sinceNanos < DamageRecord.PATIENCE.toNanos()
        && ports.stores().awaitDisk();
  }
}
