// SPDX-License-Identifier: Apache-2.0
/**
 * What the acceptance tests and the benchmarks share. {@code node} starts single processes, {@code
 * set} starts replica sets, and {@code product} starts sets of either TapDB or MongoDB. The other
 * packages are clients that put load on them. Start with {@link io.tapdb.harness.set.TestCluster}.
 */
package io.tapdb.harness;
