// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.identity;

import java.util.EnumSet;
import java.util.Set;

/**
 * The collections of {@code admin} in which tools put users, with their password keys, before
 * {@code _mergeAuthzCollections} takes them over. Their names are ordinary, but their content is as
 * secret as that of {@code admin.system.users}.
 */
public final class StagedUsers {
  /** The database of users, and of these collections. */
  public static final String DATABASE = "admin";

  /** The collection of a restore, which {@code mongorestore} has named. */
  public static final String OF_RESTORE = "tempusers";

  private static final String MOVE_PREFIX = "tapdb_migrate.";
  private static final String MOVE_SUFFIX = ".users";

  /** What tells nothing about the documents: loading, cleaning up and monitoring. */
  private static final Set<Action> BLIND =
      EnumSet.of(
          Action.BYPASS_DOCUMENT_VALIDATION,
          Action.COLL_STATS,
          Action.CREATE_COLLECTION,
          Action.DROP_COLLECTION,
          Action.INDEX_STATS,
          Action.INSERT,
          Action.KILL_CURSORS,
          Action.LIST_COLLECTIONS,
          Action.LIST_INDEXES);

  private StagedUsers() {}

  /** The collection of the move with that id. */
  public static String ofMove(String move) {
    return MOVE_PREFIX + move + MOVE_SUFFIX;
  }

  /** Whether a collection of {@code admin} with that name is one of them. */
  public static boolean isName(String collection) {
    return collection.equals(OF_RESTORE)
        || (collection.startsWith(MOVE_PREFIX) && collection.endsWith(MOVE_SUFFIX));
  }

  /** Whether the collection is one of them. */
  public static boolean are(String database, String collection) {
    return database.equals(DATABASE) && isName(collection);
  }

  /** Whether the action on that collection could tell something about staged users. */
  static boolean areExposedBy(Action action, String database, String collection) {
    return are(database, collection) && !BLIND.contains(action);
  }
}
