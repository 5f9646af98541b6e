// SPDX-License-Identifier: Apache-2.0
/**
 * Versions in memory over a stable store: how a node keeps its data, whatever they mean.
 *
 * <p>{@link io.tapdb.engine.store.VersionStore} is the entry point. Writes go into a {@code
 * Memtable}; sealed ones wait until they are stable and are flushed into the {@link
 * io.tapdb.engine.store.StableStore}, or spilled to {@link io.tapdb.engine.store.SpillStore} when
 * they have to wait too long ({@link io.tapdb.engine.store.StoreMaintenance}). Reads see one
 * timestamp through a {@link io.tapdb.engine.store.Snapshot}, over a {@code View} that keeps what
 * it needs alive. {@link io.tapdb.engine.store.RecordCache} caches frequently read values.
 */
package io.tapdb.engine.store;
