// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.node.OpCounters;
import io.tapdb.replica.port.Workers;

/**
 * The services of the node that all commands which write documents use.
 *
 * @param workers run the later statements of a batch
 */
public record WriteServices(
    NodeData data,
    QueryOptions options,
    Acknowledgement acknowledgement,
    OpCounters counters,
    Workers workers) {}
