// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.join;

import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.filter.Interval;
import io.tapdb.document.filter.Intervals;
import io.tapdb.engine.plan.Fetch;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Reader;
import io.tapdb.engine.planner.Access;
import io.tapdb.engine.planner.PlanningScope;
import io.tapdb.engine.planner.Predicates;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * The hash tables of one pipeline. They serve every stage that looks up equal values in another
 * collection, whatever its syntax, because they begin where the planner has found only a scan.
 *
 * <p>Of several equalities the one to hash is that whose value changes from lookup to lookup. The
 * tables last for one batch, so an idle cursor holds none and the next batch sees newer writes.
 */
public final class JoinTables {
  /** After so many scans for the same values, a table pays even so. */
  private static final int MAX_REPEATS = 3;

  private final long maxBytes;
  private final Map<Field, Lookups> lookups = new HashMap<>();
  private long bytes;
  private long scanned;

  private record Field(UUID collection, String path) {}

  /** What is known of the lookups by one field. */
  private static final class Lookups {
    private long fingerprint;
    private int scans;
    private boolean varies;
    private boolean tried;
    private JoinTable table;

    void note(Intervals values) {
      long now = 0;
      for (Interval point : values.list()) {
        now = now * 31 + Arrays.hashCode(KeyWriter.keyOf(point.low()));
      }
      varies |= scans > 0 && now != fingerprint;
      fingerprint = now;
      scans = Math.min(scans + 1, MAX_REPEATS + 1);
    }

    /** The higher, the more a table is worth; 0 if it is not, or cannot be had. */
    int worth() {
      if (tried && table == null) {
        return 0;
      }
      return varies ? 2 : scans > MAX_REPEATS ? 1 : 0;
    }
  }

  /**
   * Creates the tables.
   *
   * @param maxBytes the memory for all of them; a collection that does not fit is scanned
   */
  public JoinTables(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * The way through a table for a query that would otherwise scan its collection.
   *
   * @param reader lends its snapshot to build a table
   * @return null if it should scan
   */
  public Access access(PlanningScope scope, Reader reader) {
    Predicates.Predicate best = null;
    Lookups chosen = null;
    for (Predicates.Predicate each : scope.predicates().all()) {
      if (each.intervals().arePoints() && each.origin() != Predicates.Origin.SCALAR_EXPRESSION) {
        Field field = new Field(scope.collection().uuid(), each.path().text());
        Lookups known = lookups.computeIfAbsent(field, unused -> new Lookups());
        known.note(each.intervals());
        if (known.worth() > (chosen == null ? 0 : chosen.worth())) {
          best = each;
          chosen = known;
        }
      }
    }
    if (chosen != null && !chosen.tried) {
      chosen.tried = true;
      Reader lent = reader.lend();
      chosen.table = JoinTable.build(best.path(), scope.spec().collation(), lent, maxBytes - bytes);
      scanned += Math.max(0, lent.examined() - 1);
      bytes += chosen.table == null ? 0 : chosen.table.bytes();
    }
    if (chosen == null || chosen.table == null) {
      return null;
    }
    PlanNode records = new HashLookup(chosen.table.candidates(best.intervals()));
    return new Access(
        "$hash", new Fetch(records, scope.spec().filter()), scope.spec().sort() == null);
  }

  /** The number of documents read so far to build tables. */
  public long scanned() {
    return scanned;
  }

  /** Drops all tables. */
  public void clear() {
    lookups.clear();
    bytes = 0;
  }
}
