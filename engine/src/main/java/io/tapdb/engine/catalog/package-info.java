// SPDX-License-Identifier: Apache-2.0
/**
 * The collections and indexes at every timestamp that can be read.
 *
 * <p>A {@link io.tapdb.engine.catalog.Catalog} is immutable and is replaced by the commit lane;
 * {@link io.tapdb.engine.catalog.CatalogUpdate} computes the next one from a logged command. An
 * {@link io.tapdb.engine.catalog.IndexEntry} yields the keys of a document in an index. A {@link
 * io.tapdb.engine.catalog.ReadView} is a snapshot with its catalog.
 *
 * <p>There may be 100,000 collections. So the maps are persistent, what writes and periodic tasks
 * look for is listed by {@link io.tapdb.engine.catalog.Trait}, and {@link
 * io.tapdb.engine.catalog.CatalogMemory} limits the heap of it all.
 */
package io.tapdb.engine.catalog;
