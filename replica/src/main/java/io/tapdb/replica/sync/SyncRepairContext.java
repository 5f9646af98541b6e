// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.config.HostPort;
import io.tapdb.replica.data.MemberFiles;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.port.NodePorts;

/**
 * The node as rollback and initial sync, the two kinds of {@link SyncRepair}, see it.
 *
 * @param ports the ports of the node
 * @param data engine and oplog
 * @param files stores rollback id and sync marker
 * @param parameters the parameters of the node
 * @param progress the commit point
 * @param events delivers events to the election core
 * @param interrupt ends requests and cursors, so that the data can be closed
 */
public record SyncRepairContext(
    NodePorts ports,
    NodeData data,
    MemberFiles files,
    Parameters parameters,
    Progress progress,
    DataEvents events,
    Runnable interrupt) {
  /** The window for a copy from that member. */
  CopyWindow copyWindow(HostPort source, int mostChunkBytes) {
    long tripNanos = ports.peers().line(source).map(Line::roundTripNanos).orElse(0L);
    return new CopyWindow(data.heapBytes(), mostChunkBytes, tripNanos);
  }
}
