// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.Uuids;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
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
 * @param handover the takeover by which this cluster got the database or, until it has been
 *     compared, lost it; null if there was none or its moment is unknown. Versions before 0.7.0
 *     ignore it, so it needs no feature level.
 */
public record DatabaseRole(
    String database,
    Kind kind,
    UUID lineage,
    long generation,
    boolean diverged,
    Handover handover) {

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

  /** A role without a handover. */
  public DatabaseRole(String database, Kind kind, UUID lineage, long generation, boolean diverged) {
    this(database, kind, lineage, generation, diverged, null);
  }

  /** The same role with another handover, which may be null. */
  public DatabaseRole with(Handover changed) {
    return new DatabaseRole(database, kind, lineage, generation, diverged, changed);
  }

  /** Whether it belongs to another cluster, so that users cannot write it. */
  public boolean isReadOnly() {
    return kind == Kind.FOLLOWED || kind == Kind.HELD;
  }

  /** The same database with another kind of role. */
  public DatabaseRole as(Kind changed) {
    return new DatabaseRole(database, changed, lineage, generation, diverged, handover);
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
        .put("handover", handover == null ? Value.MISSING : Value.of(handover.encode()))
        .build();
  }

  /** Reads what {@link #encode} wrote. */
  public static DatabaseRole decode(Doc role) {
    return new DatabaseRole(
        role.get("db").string(),
        Kind.valueOf(role.get("role").string().toUpperCase(Locale.ROOT)),
        role.has("lineage") ? Uuids.of(role.get("lineage")) : null,
        role.get("generation").int64(),
        role.get("diverged").bool(),
        Handover.decode(role.get("handover")));
  }
}
