// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.join;

import io.tapdb.engine.plan.Reader;

/**
 * What the lookups in one collection have cost through indexes. An index may serve only the sort or
 * a constant condition of a join, and so be read at length for every row.
 */
final class IndexedWork {
  /** Lookups that examine fewer keys than this are left to their index. */
  private static final int CHEAP = 32;

  private Reader running;
  private long lookups;
  private long keys;

  /** Notes the reader of a lookup through an index, to count its work before the next one. */
  void begins(Reader reader) {
    running = reader;
  }

  /** Whether the lookups are expensive and have cost as much as building a table would. */
  boolean justifiesTable(Reader next) {
    if (running != null) {
      lookups++;
      keys += running.examined();
      running = null;
    }
    return keysPerLookup() > CHEAP && keys >= next.records();
  }

  long keysPerLookup() {
    return lookups == 0 ? 0 : keys / lookups;
  }
}
