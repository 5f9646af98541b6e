// SPDX-License-Identifier: Apache-2.0
/**
 * Benchmarks of replica sets on this machine. {@link io.tapdb.perf.set.FailoverBenchmark} measures
 * the interruption of writes when a primary fails, {@link io.tapdb.perf.set.ReplicationBenchmark}
 * throughput, replication lag and CPU time, {@link io.tapdb.perf.set.FlowBenchmark} flow control,
 * and {@link io.tapdb.perf.set.MirrorBenchmark} the cost and benefit of mirrored reads.
 */
package io.tapdb.perf.set;
