// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.explorer;

import java.util.Set;

/**
 * What may happen in a model.
 *
 * @param terms the highest term
 * @param entries the length of a log beyond which primaries write only the entry that begins a term
 * @param faults how many disks and oplogs may be lost
 * @param reconfigurations how often the voters may change
 */
record Bounds(int terms, int entries, int faults, int reconfigurations, Set<Bounds.Kind> kinds) {
  /** The steps beyond elections, replication and rollback. */
  enum Kind {
    CRASH,
    LOST_DISK,
    LOST_OPLOG,
    CATCH_UP,
    EVIDENCE,
    READ
  }

  static Bounds of(int terms, int entries, Kind... kinds) {
    return new Bounds(terms, entries, 0, 0, Set.of(kinds));
  }

  Bounds withFaults(int count) {
    return new Bounds(terms, entries, count, reconfigurations, kinds);
  }

  Bounds withReconfigurations(int count) {
    return new Bounds(terms, entries, faults, count, kinds);
  }

  boolean has(Kind kind) {
    return kinds.contains(kind);
  }
}
