// SPDX-License-Identifier: Apache-2.0
/** The benchmark of a move from MongoDB, {@link io.tapdb.perf.migrate.MigrateBenchmark}. */
package io.tapdb.perf.migrate;
