// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.Uuids;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A change of the {@link ClusterRoles}. It is one oplog entry, however many databases it concerns:
 * {@code {clusterReplication: 1, roles, forgotten, incomplete, complete, paused}}.
 */
public final class RoleChange {
  /** The name of the logged command. */
  public static final String COMMAND = "clusterReplication";

  /** The database under which it is logged. */
  public static final String DATABASE = "admin";

  private final List<DatabaseRole> roles = new ArrayList<>();
  private final List<String> forgotten = new ArrayList<>();
  private final List<UUID> incomplete = new ArrayList<>();
  private final List<UUID> complete = new ArrayList<>();
  private Optional<Boolean> paused = Optional.empty();

  /** Gives a database a role. */
  public RoleChange set(DatabaseRole role) {
    roles.add(role);
    return this;
  }

  /** Removes the role of a database. */
  public RoleChange forget(String database) {
    forgotten.add(database);
    return this;
  }

  /** Notes that a collection has to be copied or compared. */
  public RoleChange toCopy(UUID collection) {
    incomplete.add(collection);
    return this;
  }

  /** Notes that a collection no longer has to be. */
  public RoleChange copied(UUID collection) {
    complete.add(collection);
    return this;
  }

  /** Sets whether replicas have to wait. */
  public RoleChange pause(boolean pause) {
    paused = Optional.of(pause);
    return this;
  }

  /** The roles that it sets. */
  public List<DatabaseRole> roles() {
    return List.copyOf(roles);
  }

  List<String> forgotten() {
    return forgotten;
  }

  List<UUID> incomplete() {
    return incomplete;
  }

  List<UUID> complete() {
    return complete;
  }

  Optional<Boolean> paused() {
    return paused;
  }

  /** Whether it changes nothing. */
  public boolean isEmpty() {
    return roles.isEmpty()
        && forgotten.isEmpty()
        && incomplete.isEmpty()
        && complete.isEmpty()
        && paused.isEmpty();
  }

  /** The command to log. */
  public Doc encode() {
    DocWriter command = new DocWriter().put(COMMAND, 1);
    write(command, "roles", roles, role -> Value.of(role.encode()));
    write(command, "forgotten", forgotten, Value::of);
    write(command, "incomplete", incomplete, CollectionEntry::valueOf);
    write(command, "complete", complete, CollectionEntry::valueOf);
    paused.ifPresent(pause -> command.put("paused", pause.booleanValue()));
    return command.build();
  }

  private static <T> void write(
      DocWriter command, String field, List<T> items, Function<T, Value> encoder) {
    if (!items.isEmpty()) {
      command.openArray(field);
      items.forEach(item -> command.add(encoder.apply(item)));
      command.close();
    }
  }

  /** Reads a logged command. */
  public static RoleChange decode(Doc command) {
    RoleChange change = new RoleChange();
    read(command.get("roles"), role -> change.set(DatabaseRole.decode(role.doc())));
    read(command.get("forgotten"), name -> change.forget(name.string()));
    read(command.get("incomplete"), uuid -> change.toCopy(Uuids.of(uuid)));
    read(command.get("complete"), uuid -> change.copied(Uuids.of(uuid)));
    return command.has("paused") ? change.pause(command.get("paused").bool()) : change;
  }

  private static void read(Value array, Consumer<Value> reader) {
    if (array.isArray()) {
      FieldCursor item = array.doc().fields();
      while (item.next()) {
        reader.accept(item.value());
      }
    }
  }
}
