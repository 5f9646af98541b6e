// SPDX-License-Identifier: Apache-2.0

/**
 * Queries over a day of market data, on a node and on PostgreSQL. Start with {@link
 * io.tapdb.perf.query.Question}.
 */
package io.tapdb.perf.query;
