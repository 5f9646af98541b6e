// SPDX-License-Identifier: Apache-2.0
/**
 * The engine's port to search files, on Lucene. {@link io.tapdb.search.index.LuceneIndex} writes an
 * index, and {@link io.tapdb.search.index.LuceneState} lays changed records over it.
 */
package io.tapdb.search.index;
