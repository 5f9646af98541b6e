// SPDX-License-Identifier: Apache-2.0
/**
 * Benchmarks; {@code Bench} starts them. {@code mongodb} compares TapDB with MongoDB, {@code floor}
 * a node with the minimum cost of its requests, {@code ycsb} runs the YCSB workloads, {@code set}
 * measures replica sets, {@code wire} the wire protocol, {@code startup} the start of a node,
 * {@code jmh} and {@code base} single components.
 */
package io.tapdb.perf;
