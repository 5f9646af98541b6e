// SPDX-License-Identifier: Apache-2.0
/**
 * The documents of a move. {@link io.tapdb.tools.migrate.data.Pair} reads a collection on both
 * sides, {@link io.tapdb.tools.migrate.data.NetChanges} turns changes into writes, and {@link
 * io.tapdb.tools.migrate.data.Measurements} makes time series equal.
 */
package io.tapdb.tools.migrate.data;
