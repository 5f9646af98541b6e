// SPDX-License-Identifier: Apache-2.0
/**
 * The storage and query engine of one node. {@link io.tapdb.engine.Engine} is the entry point,
 * opened with its {@link io.tapdb.engine.EnginePorts}; its operations are in {@link
 * io.tapdb.engine.Reads}, {@link io.tapdb.engine.Writes}, {@link io.tapdb.engine.Outputs}, {@link
 * io.tapdb.engine.CatalogChanges} and {@link io.tapdb.engine.Listings}. {@link
 * io.tapdb.engine.ReplicationRole} switches between accepting writes and applying another node's
 * log, and {@link io.tapdb.engine.EngineMaintenance} flushes. Every user error is a {@link
 * io.tapdb.document.TapdbException} with an {@link io.tapdb.document.ErrorCode}.
 *
 * <p>The packages, bottom up:
 *
 * <ul>
 *   <li>{@code store}: a multi-version key-value store: recent versions in memory, over a stable
 *       store on disk
 *   <li>{@code catalog}: the collections and indexes, at every timestamp that can be read
 *   <li>{@code session}: records of retryable writes
 *   <li>{@code write}: the commit lane, which orders the writes and detects conflicts
 *   <li>{@code define}: DDL operations, as tasks for the lane
 *   <li>{@code request}: requests and results
 *   <li>{@code query}: how a find or an aggregation is planned and executed on a snapshot
 *   <li>{@code modify}: document writes, as tasks for the lane
 *   <li>{@code output}: aggregations that write their results
 *   <li>{@code io}, {@code store.io}: the flush thread, and stores on real disks or off the heap
 * </ul>
 */
package io.tapdb.engine;
