// SPDX-License-Identifier: Apache-2.0
/**
 * The benchmark of backups and restores, next to {@code pg_basebackup} and NATS JetStream. Start
 * with {@link io.tapdb.perf.backup.BackupBenchmark}.
 */
package io.tapdb.perf.backup;
