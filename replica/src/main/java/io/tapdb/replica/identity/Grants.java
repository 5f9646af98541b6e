// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.identity;

import io.tapdb.document.Namespace;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Actions allowed on resources, arranged so that a check allocates nothing. Immutable.
 *
 * <p>A database stands for its collections except {@code system.*}, which have to be named. A
 * collection stands for its {@code system.buckets.NAME} too. "All databases" leaves out {@code
 * local} and {@code config}. A database stands for the content of {@link StagedUsers} only if
 * {@code admin.system.users} may be read too.
 */
public final class Grants {
  /** Allows nothing. */
  public static final Grants NONE = new Builder().build();

  /** Allows everything. */
  public static final Grants ALL = new Builder().add(Resource.ANY, Action.ANY_ACTION).build();

  private final Map<Resource, Set<Action>> granted;
  private final Set<Action> anywhere = EnumSet.noneOf(Action.class);
  private final Set<Action> cluster = EnumSet.noneOf(Action.class);
  private final InDatabase everyDatabase = new InDatabase();
  private final Map<String, InDatabase> databases = new HashMap<>();

  /** What is granted on a database as a whole, and on its collections by name. */
  private static final class InDatabase {
    private final Set<Action> whole = EnumSet.noneOf(Action.class);
    private final Map<String, Set<Action>> collections = new HashMap<>();

    boolean names(Action action, String collection) {
      Set<Action> actions = collections.get(collection);
      return actions != null && actions.contains(action);
    }
  }

  private Grants(Map<Resource, Set<Action>> granted) {
    this.granted = Collections.unmodifiableMap(granted);
    granted.forEach(
        (resource, actions) ->
            place(resource)
                .addAll(
                    actions.contains(Action.ANY_ACTION) ? EnumSet.allOf(Action.class) : actions));
  }

  private Set<Action> place(Resource resource) {
    if (resource.kind() != Resource.Kind.DATA) {
      return resource.kind() == Resource.Kind.ANY ? anywhere : cluster;
    }
    InDatabase in =
        resource.database().isEmpty()
            ? everyDatabase
            : databases.computeIfAbsent(resource.database(), name -> new InDatabase());
    return resource.collection().isEmpty()
        ? in.whole
        : in.collections.computeIfAbsent(
            resource.collection(), name -> EnumSet.noneOf(Action.class));
  }

  /** The actions by resource, in the order in which the resources were first granted. */
  public Map<Resource, Set<Action>> byResource() {
    return granted;
  }

  /** Whether the action is allowed on all that the resource stands for. */
  public boolean allows(Action action, Resource resource) {
    return switch (resource.kind()) {
      case ANY -> anywhere.contains(action);
      case CLUSTER -> allowsOnCluster(action);
      case DATA ->
          resource.collection().isEmpty()
              ? allowsOnDatabase(action, resource.database())
              : allowsOnCollection(action, resource.database(), resource.collection());
    };
  }

  boolean allowsOnCluster(Action action) {
    return cluster.contains(action) || anywhere.contains(action);
  }

  boolean allowsOnDatabase(Action action, String database) {
    InDatabase in = databases.get(database);
    return (in != null && in.whole.contains(action))
        || (everyDatabase.whole.contains(action) && isOrdinaryDatabase(database))
        || anywhere.contains(action);
  }

  boolean allowsOnCollection(Action action, String database, String collection) {
    return allowsOnName(action, database, collection)
        || (!isOrdinary(collection)
            && allowsOnName(
                action,
                database,
                new Namespace(database, collection).withoutBuckets().collection()));
  }

  private boolean allowsOnName(Action action, String database, String collection) {
    boolean isPartOfDatabase =
        isOrdinary(collection)
            && (!StagedUsers.areExposedBy(action, database, collection)
                || allowsOnName(Action.FIND, database, "system.users"));
    if (isPartOfDatabase ? allowsOnDatabase(action, database) : anywhere.contains(action)) {
      return true;
    }
    InDatabase in = databases.get(database);
    return (in != null && in.names(action, collection)) || everyDatabase.names(action, collection);
  }

  boolean hasAnyRightIn(String database) {
    return !anywhere.isEmpty()
        || databases.containsKey(database)
        || (isOrdinaryDatabase(database)
            && !(everyDatabase.whole.isEmpty() && everyDatabase.collections.isEmpty()));
  }

  boolean hasAnyRightOn(String database, String collection) {
    InDatabase in = databases.get(database);
    boolean byDatabase =
        (in != null && !in.whole.isEmpty())
            || (isOrdinaryDatabase(database) && !everyDatabase.whole.isEmpty());
    return !anywhere.isEmpty()
        || (byDatabase && isOrdinary(collection))
        || (in != null && in.collections.containsKey(collection))
        || everyDatabase.collections.containsKey(collection);
  }

  private static boolean isOrdinaryDatabase(String database) {
    return !database.equals("local") && !database.equals("config");
  }

  private static boolean isOrdinary(String collection) {
    return !collection.startsWith("system.");
  }

  /** Adds privileges up. */
  public static final class Builder {
    private final Map<Resource, Set<Action>> granted = new LinkedHashMap<>();

    public Builder add(Resource resource, Action... actions) {
      return add(resource, List.of(actions));
    }

    public Builder add(Resource resource, Collection<Action> actions) {
      if (!actions.isEmpty()) {
        granted.computeIfAbsent(resource, first -> EnumSet.noneOf(Action.class)).addAll(actions);
      }
      return this;
    }

    public Builder add(Grants others) {
      others.granted.forEach(this::add);
      return this;
    }

    /** Takes away the actions that were granted on exactly the same resources. */
    public Builder remove(Grants others) {
      others.granted.forEach(
          (resource, actions) ->
              granted.computeIfPresent(
                  resource,
                  (same, left) -> {
                    left.removeAll(actions);
                    return left.isEmpty() ? null : left;
                  }));
      return this;
    }

    public Grants build() {
      Map<Resource, Set<Action>> copy = new LinkedHashMap<>();
      granted.forEach(
          (resource, actions) ->
              copy.put(resource, Collections.unmodifiableSet(EnumSet.copyOf(actions))));
      return new Grants(copy);
    }
  }
}
