// SPDX-License-Identifier: Apache-2.0
/**
 * Benchmarks; {@code Bench} starts them. {@code mongodb} compares TapDB with MongoDB, {@code
 * against} compares two builds of TapDB, and {@code jmh} measures single components. {@code set}
 * measures replica sets, and most other packages measure one feature each.
 */
package io.tapdb.perf;
