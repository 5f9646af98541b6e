// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * What the catalog knows of the replication between clusters; immutable. As a part of the catalog
 * it changes in order with the data, on all members, and rolls back with them.
 */
public final class ClusterRoles {
  /** The roles of a set that has never taken part. */
  static final ClusterRoles NONE = new ClusterRoles(new TreeMap<>(), new TreeSet<>(), false, 0);

  /** The key of the row; shorter than that of any collection or view. */
  static final byte[] KEY = {0, 0};

  private final NavigableMap<String, DatabaseRole> roles;
  private final NavigableSet<UUID> incomplete;
  private final boolean paused;
  private final long version;

  private ClusterRoles(
      NavigableMap<String, DatabaseRole> roles,
      NavigableSet<UUID> incomplete,
      boolean paused,
      long version) {
    this.roles = roles;
    this.incomplete = incomplete;
    this.paused = paused;
    this.version = version;
  }

  /** The role of a database, or null if it has none. */
  public DatabaseRole of(String database) {
    return roles.get(database);
  }

  /** All roles, in order of the names of their databases. */
  public Collection<DatabaseRole> all() {
    return Collections.unmodifiableCollection(roles.values());
  }

  /** The roles of one kind, in the same order. */
  public List<DatabaseRole> all(DatabaseRole.Kind kind) {
    return roles.values().stream().filter(role -> role.kind() == kind).toList();
  }

  /** Whether a database has a role of that kind. */
  public boolean is(String database, DatabaseRole.Kind kind) {
    DatabaseRole role = roles.get(database);
    return role != null && role.kind() == kind;
  }

  /** Whether the changes of a database travel, from here or to here. */
  public boolean isEnabled(String database) {
    return is(database, DatabaseRole.Kind.CARRIED) || is(database, DatabaseRole.Kind.FOLLOWED);
  }

  /** Whether a database belongs to another cluster: nothing but the link changes it. */
  public boolean isReadOnly(String database) {
    DatabaseRole role = roles.isEmpty() ? null : roles.get(database);
    return role != null && role.isReadOnly();
  }

  /**
   * Checks that a user may change a database.
   *
   * @throws TapdbException if it belongs to another cluster
   */
  public void requireWritable(String database) {
    if (isReadOnly(database)) {
      throw new TapdbException(
          ErrorCode.USER_WRITES_BLOCKED,
          "User writes blocked: the database "
              + database
              + " is replicated from another cluster; write there, or take it over with"
              + " setDatabaseForClusterReplication(\""
              + database
              + "\", false)");
    }
  }

  /**
   * The collections that are still to be copied or compared, in the order in which that is done.
   */
  public NavigableSet<UUID> incomplete() {
    return Collections.unmodifiableNavigableSet(incomplete);
  }

  /** Whether a collection may hold writes that the origin never had: it is yet to be compared. */
  public boolean mayDiffer(CollectionEntry collection) {
    DatabaseRole role = roles.get(collection.namespace().database());
    return role != null
        && role.diverged()
        && (role.kind() == DatabaseRole.Kind.HELD || incomplete.contains(collection.uuid()));
  }

  /** Whether a user has made the replicas of this cluster wait. */
  public boolean isPaused() {
    return paused;
  }

  /** The timestamp of the last change. */
  public long version() {
    return version;
  }

  /** These roles after a logged {@link RoleChange}. */
  ClusterRoles after(Doc command, long timestamp) {
    RoleChange change = RoleChange.decode(command);
    NavigableMap<String, DatabaseRole> changed = new TreeMap<>(roles);
    change.forgotten().forEach(changed::remove);
    change.roles().forEach(role -> changed.put(role.database(), role));
    NavigableSet<UUID> left = new TreeSet<>(incomplete);
    change.complete().forEach(left::remove);
    left.addAll(change.incomplete());
    return new ClusterRoles(changed, left, change.paused().orElse(paused), timestamp);
  }

  /** The row: the change that leads from no roles to these. */
  Doc encode() {
    RoleChange whole = new RoleChange().pause(paused);
    roles.values().forEach(whole::set);
    incomplete.forEach(whole::toCopy);
    return new DocWriter().copyAll(whole.encode()).put("version", version).build();
  }

  static ClusterRoles decode(Doc row) {
    return NONE.after(row, row.get("version").int64());
  }
}
