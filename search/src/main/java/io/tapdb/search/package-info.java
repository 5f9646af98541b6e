// SPDX-License-Identifier: Apache-2.0
/**
 * Search indexes in Lucene. Start at {@link io.tapdb.search.schema.IndexSchema}, which {@link
 * io.tapdb.search.Schemas} chooses for a definition.
 */
package io.tapdb.search;
