// SPDX-License-Identifier: Apache-2.0
/**
 * The benchmark of a move from MongoDB, {@link io.tapdb.perf.migrate.MigrateBenchmark}. It runs the
 * tool through {@link io.tapdb.perf.migrate.Move}, as the acceptance tests do.
 */
package io.tapdb.perf.migrate;
