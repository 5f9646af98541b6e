// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.undo.log;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Whether old values are kept, and which. An oplog entry sets this for all members.
 *
 * @param seconds how long they are kept
 * @param megabytes how much is kept at most; 0 for a share of the disk
 * @param excluded the databases and collections whose old values are not kept
 * @param since the timestamp before which nothing is kept
 */
public record UndoSettings(
    boolean enabled, long seconds, long megabytes, Set<String> excluded, long since) {
  /** The field of a no-op entry that has them. */
  public static final String FIELD = "undoSettings";

  /** Those of a set that has never had undo. */
  public static final UndoSettings NEVER = new UndoSettings(false, 86_400, 0, Set.of(), 0);

  /** What a set begins with. */
  public static final UndoSettings OF_NEW_SETS =
      new UndoSettings(true, NEVER.seconds, 0, Set.of(), 0);

  static final byte[] KEY = {1};

  public static UndoSettings read(Snapshot snapshot) {
    byte[] row = snapshot.get(Tables.UNDO_SETTINGS, KEY);
    return row == null ? NEVER : decode(new Doc(row), 0);
  }

  /** Reads them; without a {@code since}, they begin anew at that timestamp. */
  static UndoSettings decode(Doc stored, long timestamp) {
    long since = stored.get("since").int64();
    return new UndoSettings(
        stored.get("enabled").bool(),
        stored.get("seconds").int64(),
        stored.get("megabytes").int64(),
        Set.copyOf(stored.get("exclude").doc().values(Value::string)),
        since == 0 ? timestamp : since);
  }

  public Doc encode() {
    return new DocWriter()
        .put("enabled", enabled)
        .put("seconds", seconds)
        .put("megabytes", megabytes)
        .putTexts("exclude", new TreeSet<>(excluded))
        .put("since", since)
        .build();
  }

  /** The first second of which a log with that reach has every change, or in which it began. */
  public long firstSecond(long reach) {
    return Long.compareUnsigned(reach, since) > 0
        ? (reach >>> Integer.SIZE) + 1
        : since >>> Integer.SIZE;
  }

  /** Why the old values of a collection are not kept; null if they are. */
  @Nullable String whyNotKept(CollectionEntry collection) {
    if (collection.isTimeSeries()) {
      return "it is a time series";
    }
    if (collection.isInMemory()) {
      return "it is in memory";
    }
    if (collection.isCapped()) {
      return "it is capped";
    }
    Namespace name = collection.namespace();
    boolean isExcluded =
        !excluded.isEmpty()
            && (excluded.contains(name.database()) || excluded.contains(name.toString()));
    return isExcluded ? "it is excluded from undo" : null;
  }
}
