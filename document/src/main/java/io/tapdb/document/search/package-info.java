// SPDX-License-Identifier: Apache-2.0
/**
 * What the engine knows of search indexes and their queries, whatever their type: a {@link
 * io.tapdb.document.search.SearchDefinition}, a {@link io.tapdb.document.search.SearchQuery}, and
 * the {@link io.tapdb.document.search.Hits} that it finds in a {@link
 * io.tapdb.document.search.SearchScope}. The packages below parse each type.
 */
package io.tapdb.document.search;
