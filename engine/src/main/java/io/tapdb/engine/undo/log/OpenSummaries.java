// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.undo.log;

import static java.util.Objects.requireNonNull;

import io.tapdb.document.TapdbException;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.engine.undo.decide.Change;
import io.tapdb.engine.undo.decide.StatementIds;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Counts what the recent statements change, and stores the large ones. Lane only. */
final class OpenSummaries {
  /** A smaller statement is found by its time. */
  private static final int LISTED_DOCUMENTS = 10;

  private static final int MAX_OPEN = 1024;

  private final VersionStore store;
  private final Map<Long, Open> open = new LinkedHashMap<>(16, 0.75f, true);
  private final List<Open> due = new ArrayList<>();
  private @Nullable Open last;

  private static final class Open {
    final Summary summary;
    long documents;
    boolean dropped;
    boolean isDue;

    /** Where it is stored; 0 before that. */
    int table;

    Open(Summary summary) {
      this.summary = summary;
    }
  }

  OpenSummaries(VersionStore store) {
    this.store = store;
  }

  /** Whether that statement is open; it is then the one that is counted. */
  boolean select(long statement) {
    if (last == null || last.summary.id() != statement) {
      last = open.get(statement);
    }
    return last != null;
  }

  void begin(Summary summary) {
    last = new Open(summary);
    open.put(summary.id(), last);
    if (open.size() > MAX_OPEN) {
      Iterator<Open> oldest = open.values().iterator();
      if (oldest.next().isDue) {
        putAll();
      }
      oldest.remove();
    }
  }

  void count(CollectionEntry collection, Change.Kind kind, @Nullable String whyNotKept) {
    Open counted = requireNonNull(last);
    counted.summary.count(collection, kind, whyNotKept);
    if (++counted.documents >= LISTED_DOCUMENTS
        || counted.dropped
        || StatementIds.isUndo(counted.summary.id())) {
      markDue(counted);
    }
  }

  void countDrop() {
    Open counted = requireNonNull(last);
    counted.dropped = true;
    markDue(counted);
  }

  private void markDue(Open counted) {
    if (!counted.isDue) {
      counted.isDue = true;
      due.add(counted);
    }
  }

  void putAll() {
    due.forEach(this::put);
    due.clear();
  }

  private void put(Open each) {
    Summary summary = each.summary;
    byte[] key = Summary.key(summary.id());
    if (each.table == 0) {
      each.table = addStored(summary, key);
    }
    long changed = summary.documents(Change.Kind.UPDATE) + summary.documents(Change.Kind.DELETE);
    boolean onlyInserts = changed == 0 && !each.dropped && !StatementIds.isUndo(summary.id());
    int table =
        onlyInserts && each.table != Tables.UNDO_STATEMENTS
            ? Tables.UNDO_INSERTS
            : Tables.UNDO_STATEMENTS;
    if (each.table != 0 && each.table != table) {
      store.put(each.table, key, store.newest(), null);
    }
    store.put(table, key, store.newest(), summary.encode());
    each.table = table;
    each.isDue = false;
  }

  /** A restart, or many other statements, may have come between its changes. */
  private int addStored(Summary summary, byte[] key) {
    try (Snapshot now = store.openUnpublished()) {
      for (int table : List.of(Tables.UNDO_STATEMENTS, Tables.UNDO_INSERTS)) {
        byte[] stored = now.get(table, key);
        if (stored != null) {
          summary.addEarlier(Summary.decode(key, stored));
          return table;
        }
      }
    } catch (TapdbException | DamagedDataException closedOrDamaged) {
      // a count in a list is not worth the lane
    }
    return 0;
  }

  void clear() {
    putAll();
    open.clear();
    last = null;
  }
}
