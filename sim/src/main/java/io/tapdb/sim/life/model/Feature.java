// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.model;

/** Something that the users or the operator of a set do in some lives and not in others. */
public enum Feature {
  /** Part of every life. */
  MAJORITY_WRITES,
  /** Transactions, retryable writes, and causal and linearizable reads. */
  SESSIONS,
  CURSORS,
  CHANGE_STREAMS,
  EXPIRY,
  TIME_SERIES,
  SEARCH,
  MIRRORS,
  JOBS,
  /** A second set replicates the first. */
  STANDBY,
  BACKUPS,
  /** A follower stores the oplog beside the backups. */
  OPLOG_ARCHIVE,
  /** The operator undoes wrong bulk updates from the backups. */
  RESTORES,
  SCRUBS,
  COMPARISONS,
  HEALING,
  AUTH,
  ROLLING_RESTARTS,
  RECONFIGS,
  /** The operator runs {@code resync} on any member, whatever state the set is in. */
  RESYNCS,
  /** The operator does what health advises. Part of every life. */
  ADVICE,
  /** Clients leave in the middle of their requests, and of index builds. */
  DISCONNECTS,
  /** The operator takes wrong updates, deletes and drops back with {@code undo}. */
  UNDO
}
