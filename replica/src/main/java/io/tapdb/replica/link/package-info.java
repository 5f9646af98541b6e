// SPDX-License-Identifier: Apache-2.0
/**
 * Replication beyond the members of one set. An origin serves a {@code feed}; {@code run} follows
 * it for mirrors and sources, {@code cluster} for whole databases, and {@code clone} until one copy
 * is complete. A {@code job} schedules clones, and {@code report} describes them all. Start at
 * {@link io.tapdb.replica.link.run.Link}.
 */
package io.tapdb.replica.link;
