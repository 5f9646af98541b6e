// SPDX-License-Identifier: Apache-2.0
/**
 * Makes Lucene's work for a search count as that of its request: it can be interrupted, and its
 * memory is charged. Lucene has no hooks for that, but reads everything through a reader, which
 * {@link io.tapdb.search.cost.MeteredSearcher} wraps.
 */
package io.tapdb.search.cost;
