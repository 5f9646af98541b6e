// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.join;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.filter.Interval;
import io.tapdb.document.filter.Intervals;
import io.tapdb.engine.plan.Fetch;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Reader;
import io.tapdb.engine.planner.Access;
import io.tapdb.engine.planner.Candidate;
import io.tapdb.engine.planner.Planner;
import io.tapdb.engine.planner.PlanningScope;
import io.tapdb.engine.planner.Predicates;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * The hash tables of one pipeline. They serve every stage that looks up equal values in another
 * collection, whatever its syntax, because they begin where the planner has found only a scan, or
 * an index that turns out to be of little help.
 *
 * <p>Of several equalities the one to hash is that whose value changes from lookup to lookup. The
 * tables last for one batch, so an idle cursor holds none and the next batch sees newer writes.
 */
public final class JoinTables {
  /** After so many scans for the same values, a table pays even so. */
  private static final int MAX_REPEATS = 3;

  private final long maxBytes;
  private final QueryMemory.Part memory;
  private final Map<Field, Lookups> lookups = new HashMap<>();
  private final Map<UUID, IndexedWork> indexed = new HashMap<>();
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
  public JoinTables(long maxBytes, QueryMemory query) {
    this.memory = query.part("the hash table of a join");
    this.maxBytes = maxBytes;
  }

  /**
   * The plan through a table for one lookup.
   *
   * @param scans whether the planner has found only a collection scan
   * @param reader will run the plan, and lends its snapshot to build a table
   * @return null if the planner's own is better
   */
  public Candidate plan(Planner planner, boolean scans, Reader reader) {
    PlanningScope scope = planner.scope();
    long[] records;
    if (scans) {
      records = candidates(scope, reader);
    } else {
      IndexedWork work =
          indexed.computeIfAbsent(scope.collection().uuid(), unused -> new IndexedWork());
      records =
          work.justifiesTable(reader) && !planner.needsOwnIndex()
              ? candidates(scope, reader)
              : null;
      if (records == null || records.length >= work.keysPerLookup()) {
        work.begins(reader);
        return null;
      }
    }
    if (records == null) {
      return null;
    }
    PlanNode rows = new Fetch(new HashLookup(records), scope.spec().filter());
    return planner.candidate(new Access("$hash", rows, scope.spec().sort() == null));
  }

  /** The records that may match; null if there is no table for the query, or none yet. */
  private long[] candidates(PlanningScope scope, Reader reader) {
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
      chosen.table =
          JoinTable.build(
              best.path(),
              scope.spec().collation(),
              lent,
              maxBytes - bytes,
              size -> memory.tryResize(bytes + size));
      scanned += Math.max(0, lent.examined() - 1);
      bytes += chosen.table == null ? 0 : chosen.table.bytes();
      memory.resize(bytes);
    }
    return chosen == null || chosen.table == null
        ? null
        : chosen.table.candidates(best.intervals());
  }

  /** The number of documents read so far to build tables. */
  public long scanned() {
    return scanned;
  }

  /** Drops all tables. */
  public void clear() {
    lookups.clear();
    indexed.clear();
    memory.close();
    bytes = 0;
  }
}
