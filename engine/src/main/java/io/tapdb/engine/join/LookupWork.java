// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.join;

import io.tapdb.engine.plan.Reader;

/**
 * What the lookups in one collection have cost without a table. An index may serve only the sort or
 * a constant condition of a join, and so be read at length for every row; a scan may end early.
 */
final class LookupWork {
  /** Lookups that examine fewer keys than this are left to their index. */
  private static final int CHEAP = 32;

  private Reader running;
  private long lookups;
  private long examined;

  /** Notes the reader of a lookup, to count its work before the next one. */
  void begins(Reader reader) {
    settle();
    running = reader;
  }

  /** Counts the last lookup, and lets go of its reader. */
  void settle() {
    if (running != null) {
      lookups++;
      examined += running.examined();
      running = null;
    }
  }

  /** Whether the lookups have cost as much as building a table would. */
  boolean justifiesTable(Reader next, boolean scans) {
    settle();
    return (scans || perLookup() > CHEAP) && examined >= next.records();
  }

  long perLookup() {
    return lookups == 0 ? 0 : examined / lookups;
  }
}
