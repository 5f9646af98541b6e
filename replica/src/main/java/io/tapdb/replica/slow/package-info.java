// SPDX-License-Identifier: Apache-2.0
/**
 * Slow operations, the profiler and usage statistics. {@link io.tapdb.replica.slow.SlowOperations}
 * receives every finished operation and creates an {@link io.tapdb.replica.slow.OperationRecord}
 * for those that are slow or profiled; a {@link io.tapdb.replica.slow.StatementProfile} does so for
 * the statements of a write. {@link io.tapdb.replica.slow.Profiles} holds the profiling levels,
 * {@link io.tapdb.replica.slow.ProfileWriter} writes the profile, {@link
 * io.tapdb.replica.slow.CollectionUsages} keeps statistics by collection, and {@link
 * io.tapdb.replica.sync.SlowApplyLog} logs oplog entries that are slow to apply.
 */
package io.tapdb.replica.slow;
