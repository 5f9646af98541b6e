// SPDX-License-Identifier: Apache-2.0
/**
 * What a link is and where it stands: its definition in the options of its target ({@link
 * io.tapdb.engine.link.LinkOptions}) and its row ({@link io.tapdb.engine.link.LinkRow}).
 *
 * <p>A row is never written by itself. Each log entry of a link has a {@link
 * io.tapdb.engine.link.LinkMark}, from which every member that applies the entry derives the row.
 * Position and data are the same entry, so no crash, failover or rollback can separate them.
 */
package io.tapdb.engine.link;
