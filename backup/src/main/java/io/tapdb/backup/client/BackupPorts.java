// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.Workers;
import java.util.concurrent.Executor;

/**
 * The network, threads, clock and disk of a tool that takes backups, as {@code NodePorts} are those
 * of a node.
 *
 * @param peers the way to the source
 * @param loop runs all steps, one at a time; they write to the disk
 * @param workers have the timer, and list the oplog while the loop goes on storing it
 */
public record BackupPorts(
    Peers peers, Executor loop, Workers workers, NodeClock clock, BackupDirectory directory) {}
