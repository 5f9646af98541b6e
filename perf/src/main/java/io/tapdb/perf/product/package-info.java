// SPDX-License-Identifier: Apache-2.0
/**
 * What comparisons with other databases share: loading in batches, comparing answers, and a server
 * of PostgreSQL.
 */
package io.tapdb.perf.product;
