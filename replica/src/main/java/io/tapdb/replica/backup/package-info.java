// SPDX-License-Identifier: Apache-2.0
/**
 * Backups: the files of a member's stable store as of one committed entry, and the oplog from there
 * to another. Restoring puts the files in place and replays the entries, as a node does at startup.
 *
 * <p>{@link io.tapdb.replica.backup.BackupSource} is the member's side. In the tool, {@link
 * io.tapdb.replica.backup.BackupRun} takes one backup into a {@link
 * io.tapdb.replica.backup.BackupDirectory}, {@link io.tapdb.replica.backup.OplogArchiver} keeps
 * fetching the oplog, {@link io.tapdb.replica.backup.RestorePlan} chooses a moment, and {@link
 * io.tapdb.replica.backup.Restoration} makes the data of a node from it. All of it works on ports.
 */
package io.tapdb.replica.backup;
