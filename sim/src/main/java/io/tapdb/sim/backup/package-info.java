// SPDX-License-Identifier: Apache-2.0
/**
 * Backups of a simulated set: {@link io.tapdb.sim.backup.BackupHost} takes them and loses power,
 * and {@link io.tapdb.sim.backup.BackupIsHistory} restores what is left.
 */
package io.tapdb.sim.backup;
