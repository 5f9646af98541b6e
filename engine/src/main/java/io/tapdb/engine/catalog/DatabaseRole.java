// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.Locale;
import java.util.UUID;

/**
 * The part that one database has in the replication between clusters.
 *
 * @param lineage the same in all clusters that have this database from one origin; null if it was
 *     never replicated
 * @param generation raised by each takeover. A cluster gives up a database that it writes only to a
 *     higher generation, so a former origin cannot overwrite its successor.
 * @param diverged whether it may hold writes that the origin never had, until it has been compared
 */
public record DatabaseRole(
    String database, Kind kind, UUID lineage, long generation, boolean diverged) {

  /** Who writes the database. */
  public enum Kind {
    /** Written here and not replicated. */
    OWN,
    /** Written here and offered to replicas. */
    CARRIED,
    /** Read-only; it takes the entries of the origin. */
    FOLLOWED,
    /** Read-only; it takes no entries, and has to be compared before it does again. */
    HELD;

    /** The name in the oplog and in replies. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Whether it belongs to another cluster, so that users cannot write it. */
  public boolean isReadOnly() {
    return kind == Kind.FOLLOWED || kind == Kind.HELD;
  }

  /** The same database with another kind of role. */
  public DatabaseRole as(Kind changed) {
    return new DatabaseRole(database, changed, lineage, generation, diverged);
  }

  /** The same role, before or after a comparison with an origin that may lack writes. */
  public DatabaseRole withDiverged(boolean mayDiffer) {
    return new DatabaseRole(database, kind, lineage, generation, mayDiffer);
  }

  /** The role as it is logged and stored. */
  public Doc encode() {
    return new DocWriter()
        .put("db", database)
        .put("role", kind.label())
        .put("lineage", CollectionEntry.valueOf(lineage))
        .put("generation", generation)
        .put("diverged", diverged)
        .build();
  }

  /** Reads what {@link #encode} wrote. */
  public static DatabaseRole decode(Doc role) {
    return new DatabaseRole(
        role.get("db").string(),
        Kind.valueOf(role.get("role").string().toUpperCase(Locale.ROOT)),
        role.has("lineage") ? CollectionEntry.uuidOf(role.get("lineage")) : null,
        role.get("generation").int64(),
        role.get("diverged").bool());
  }
}
