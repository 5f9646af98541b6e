// SPDX-License-Identifier: Apache-2.0
/**
 * TapDB and a real MongoDB side by side, for benchmarks and tests. {@link
 * io.tapdb.perf.product.ServerSet} runs a replica set of either, and {@link
 * io.tapdb.perf.product.MongoDb} finds MongoDB's programs.
 */
package io.tapdb.perf.product;
