// SPDX-License-Identifier: Apache-2.0
/**
 * Joins with collections that have no suitable index. {@link io.tapdb.engine.join.JoinTables}
 * notices that a pipeline scans a collection again and again for equal values, and hashes it once
 * instead. Of a small collection it holds the documents too.
 */
package io.tapdb.engine.join;
