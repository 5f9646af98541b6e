// SPDX-License-Identifier: Apache-2.0
/**
 * Indexes of type {@code search} in Lucene. {@link io.tapdb.search.text.TextSchema} maps records
 * and starts queries; the other classes here make results: hits in their order, counts and facets,
 * and highlights.
 */
package io.tapdb.search.text;
