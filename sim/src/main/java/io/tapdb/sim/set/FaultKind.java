// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

/** A kind of fault. Transient ones end by themselves; the others last until they are repaired. */
public enum FaultKind {
  /** Messages are lost, delayed, duplicated and reordered, and connections break. */
  BAD_NETWORK,
  PARTITION,
  KILL,
  /** Also in the middle of a write, and of all hosts at once. */
  POWER_LOSS,
  PAUSE,
  SLOW_DISK,
  /** A clock drifts, or is set forward or back. */
  CLOCK_JUMP,
  /** A needless election, also over faulty links. */
  ELECTION,
  /** Reads fail for some seconds, and no byte changes. */
  READ_ERROR,
  /** A host stays off. This is the first of the lasting kinds. */
  DEAD_HOST,
  /** Links between hosts stay cut, in one direction or both. */
  LASTING_PARTITION,
  /** The threads of a member get a processor only after long waits. */
  STARVATION,
  FULL_DISK,
  /** A disk has room for the daily work, but not for a second copy of the store. */
  LOW_DISK_SPACE,
  STORE_DAMAGE,
  OPLOG_DAMAGE,
  /** A document of one member changes, and all checksums are valid. */
  SILENT_CORRUPTION,
  /** The files of search indexes are lost, and their rebuild is slow. */
  SEARCH_FILE_LOSS,
  /** All or some members cannot connect to a host, which still connects to them. */
  CLOSED_PORT;

  public boolean isTransient() {
    return compareTo(DEAD_HOST) < 0;
  }

  /** Whether it changes what a member has stored, so that only a copy puts that right. */
  public boolean isOfData() {
    return this == STORE_DAMAGE || this == OPLOG_DAMAGE || this == SILENT_CORRUPTION;
  }
}
