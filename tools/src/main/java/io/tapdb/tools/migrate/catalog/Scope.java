// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.catalog;

import io.tapdb.document.Namespace;
import io.tapdb.tools.definitions.Selection;
import java.util.regex.Pattern;

/** The collections and views that a move carries. */
public record Scope(Selection selection) {
  /** The database in which a target keeps the state of moves. */
  public static final String STATE = "tapdb_migrate";

  static final String BUCKETS = "system.buckets.";

  /** What MongoDB fills and then renames. */
  private static final Pattern UNFINISHED =
      Pattern.compile(
          "tmp\\.agg_out\\..*|tmp\\w{5}\\.(convertToCapped\\..*|renameCollection|rename)");

  /** The collection that a name stands for: for buckets, their time series. */
  public static Namespace named(String database, String collection) {
    return new Namespace(
        database,
        collection.startsWith(BUCKETS) ? collection.substring(BUCKETS.length()) : collection);
  }

  /** The same for {@code DB.COLLECTION}. */
  public static Namespace named(String full) {
    int dot = full.indexOf('.');
    return dot < 0 ? named(full, "") : named(full.substring(0, dot), full.substring(dot + 1));
  }

  /** Whether it has that collection or view. */
  public boolean has(Namespace name) {
    String collection = name.collection();
    return touches(name.database())
        && selection.has(name)
        && !(collection.startsWith("tmp") && UNFINISHED.matcher(collection).matches())
        && !(name.database().equals("admin") && collection.startsWith(STATE));
  }

  /** Whether it may have a collection of that database. */
  public boolean touches(String database) {
    return !database.equals(STATE)
        && !database.equals("config")
        && !database.equals("local")
        && selection.touches(database);
  }

  /** Whether it has all of a database, and so its users and roles. */
  public boolean covers(String database) {
    return selection.isAll() || selection.names().contains(database);
  }
}
