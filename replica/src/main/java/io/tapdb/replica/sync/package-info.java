// SPDX-License-Identifier: Apache-2.0
/**
 * Replication: how data move between the members of a set.
 *
 * <p>The member orders a {@link io.tapdb.replica.sync.DataPlane} to replicate, to act as primary or
 * to step down, and gets events for the election core back through {@link
 * io.tapdb.replica.sync.DataEvents}. {@link io.tapdb.replica.sync.Progress} tracks every member and
 * computes the commit point. If the local oplog does not match that of any sync source, a {@link
 * io.tapdb.replica.sync.SyncRepair} repairs it: {@link io.tapdb.replica.sync.Rollback} truncates it
 * to the newest common entry and saves the documents that this removes, {@link
 * io.tapdb.replica.sync.InitialSync} runs an initial sync, which copies the files of another
 * member's {@link io.tapdb.replica.sync.Checkpoints}.
 */
package io.tapdb.replica.sync;
