// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.engine.Engine;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.port.NodePorts;

/** The parts of {@link NodeData} that are replaced together when the data are reopened. */
record OpenData(
    Engine engine,
    Oplog oplog,
    OplogJournal journal,
    NodeMaintenance maintenance,
    NodePorts.Threads.Background committer,
    NodePorts.Threads.Background flusher) {}
