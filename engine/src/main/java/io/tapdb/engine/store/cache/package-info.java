// SPDX-License-Identifier: Apache-2.0
/**
 * The record cache: ranges of the stable store's tables, outside the heap.
 *
 * <p>A {@code Page} has all entries of one range of keys, records and index keys alike. Pages lie
 * in {@code Frames}, are found through the {@code Directory} of their table, and are added and
 * evicted by {@code Pages}. {@link io.tapdb.engine.store.cache.PageCache} is the entry point, and
 * {@code CachePolicy} has every rule about what is cached. {@code PageLoader} makes pages from the
 * store, and {@code PageRefresh} applies a flush to them. {@code ColumnPages} keeps single fields
 * of records as pages too.
 */
package io.tapdb.engine.store.cache;
