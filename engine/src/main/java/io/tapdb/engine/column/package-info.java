// SPDX-License-Identifier: Apache-2.0
/**
 * Compressed columns: the stored format of time series, and what the cache keeps of the fields that
 * reports read. Nothing here knows a store.
 *
 * <p>A {@code BlockWriter} takes documents apart into a column for each path and type, and a {@link
 * io.tapdb.engine.column.Block} gives them back byte for byte. Every column ends up as integers,
 * which {@code IntegerCodec} compresses. Queries read a {@link io.tapdb.engine.column.Slice} at a
 * time.
 */
package io.tapdb.engine.column;
