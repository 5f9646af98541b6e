// SPDX-License-Identifier: Apache-2.0
/**
 * Vectors in Lucene. {@link io.tapdb.search.vector.VectorSchema} is an index of the type {@code
 * vectorSearch}, and {@link io.tapdb.search.vector.VectorFields} is what it shares with an index
 * for text. For a query, read {@code FilteredSearch} and then {@code SegmentSearch}; for the way in
 * which graphs grow, {@code GraphMergePolicy}.
 */
package io.tapdb.search.vector;
