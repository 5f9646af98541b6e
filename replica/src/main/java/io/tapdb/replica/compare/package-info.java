// SPDX-License-Identifier: Apache-2.0
/**
 * The comparison of the members' data. The primary walks through all collections and indexes, and
 * has every member sum up the same range as of the same oplog entry. Only where the sums differ do
 * they list their records. Nothing of it is in the oplog, and it changes no data.
 *
 * <p>Start at {@link io.tapdb.replica.compare.Comparison}.
 */
package io.tapdb.replica.compare;
