// SPDX-License-Identifier: Apache-2.0
/**
 * The capped, checksummed, segmented log of entries ordered by {@link io.tapdb.oplog.OpTime}, and
 * the rules for truncating it at either end.
 *
 * <p>{@link io.tapdb.oplog.Oplog} is the log. It appends in memory, makes entries durable in
 * groups, and is read by {@link io.tapdb.oplog.OplogCursor}. {@code LogScan} finds the end of a log
 * after a crash. {@link io.tapdb.oplog.OplogSpace} prepares and drops segments, and {@code
 * Retention} decides how many of the oldest entries may be dropped. If the log of a member does not
 * match that of its sync source, {@link io.tapdb.oplog.Divergence} decides what to do, and {@link
 * io.tapdb.oplog.CommonPointSearch} finds the last common entry. The disk is a port, {@link
 * io.tapdb.oplog.LogDisk}, with a real adapter in {@link io.tapdb.oplog.io} and {@link
 * io.tapdb.oplog.MemoryDisk}, which loses unsynced data at a crash.
 *
 * <p>To this module an entry is just bytes; their content is up to the engine.
 */
package io.tapdb.oplog;
