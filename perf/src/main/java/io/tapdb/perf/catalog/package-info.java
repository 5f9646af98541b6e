// SPDX-License-Identifier: Apache-2.0

/** The cost of many collections. Start with {@link io.tapdb.perf.catalog.CollectionsBenchmark}. */
package io.tapdb.perf.catalog;
