// SPDX-License-Identifier: Apache-2.0
/**
 * Takes, follows, checks and restores backups. No node runs this code: the tools do, on real ports,
 * and the simulator on its own.
 *
 * <p>Start with {@link io.tapdb.backup.client.BackupRun}, which takes one backup into a {@link
 * io.tapdb.backup.client.BackupDirectory} from the member that {@code SourceChoice} finds; {@link
 * io.tapdb.backup.client.KeepRule} then decides which backups stay. {@link
 * io.tapdb.backup.client.OplogArchiver} keeps fetching the oplog, and {@link
 * io.tapdb.backup.client.BackupCheck} verifies a directory. {@link io.tapdb.backup.client.Spans}
 * says what it can restore. To restore, {@link io.tapdb.backup.client.RestorePlanner} finds a way
 * to a moment, and {@link io.tapdb.backup.client.Restoration} puts the files in place and replays
 * the entries, as a node does at startup.
 */
package io.tapdb.backup.client;
