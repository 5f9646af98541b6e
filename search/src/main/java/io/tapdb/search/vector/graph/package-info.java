// SPDX-License-Identifier: Apache-2.0
/**
 * HNSW graphs that hold up against copies and clusters, in Lucene's files. For a query, start at
 * {@link io.tapdb.search.vector.graph.GraphSearch}; for a merge, at {@link
 * io.tapdb.search.vector.graph.GraphWriter}. Both rest on {@code Walk} and {@code Crowding}.
 */
@NullMarked
package io.tapdb.search.vector.graph;

import org.jspecify.annotations.NullMarked;
