// SPDX-License-Identifier: Apache-2.0
/**
 * What a node serves for backups, and the formats that it shares with the tool. A backup is the
 * files of a member's stable store as of one committed entry, and the oplog from there to another.
 *
 * <p>Start with {@link io.tapdb.replica.backup.BackupSource}, which answers the {@link
 * io.tapdb.replica.backup.BackupRequests}. A {@link io.tapdb.replica.backup.BackupManifest}
 * describes a backup and lists its {@code StoredFile}s; the oplog travels and is stored as {@code
 * LogBatch}es. Backups are taken and restored in {@link io.tapdb.replica.backup.client}.
 */
package io.tapdb.replica.backup;
