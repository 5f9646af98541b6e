// SPDX-License-Identifier: Apache-2.0
/**
 * Keeps the search indexes of a member up to date, and gives each query exactly the documents of
 * its snapshot.
 *
 * <p>The files of an index hold only data that can never be rolled back. What has changed since is
 * a table of the store ({@link io.tapdb.engine.searchindex.ChangeRows}), and a query lays it over
 * the files ({@link io.tapdb.engine.searchindex.Overlay}). Start at {@link
 * io.tapdb.engine.searchindex.SearchIndexes}. Lucene is behind {@link
 * io.tapdb.engine.searchindex.SearchFiles}.
 */
package io.tapdb.engine.searchindex;
