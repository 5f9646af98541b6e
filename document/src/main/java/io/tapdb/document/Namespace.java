// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The full name of a collection.
 *
 * @param database the database it is in
 * @param collection its name in the database, which may contain dots
 */
public record Namespace(String database, String collection) {
  private static final String PROFILE = "system.profile";
  private static final String VIEWS = "system.views";
  private static final String BUCKETS = "system.buckets.";

  /** The collection with the stored functions of a database. */
  public static final String FUNCTIONS = "system.js";

  private static final String UNFINISHED = "system.tmp.agg_out.";
  private static final String UNFINISHED_CLONE = "system.tmp.clone.";
  private static final int MAX_BYTES = 255;
  private static final int MAX_DATABASE_BYTES = 63;
  private static final String BANNED_IN_DATABASE = "/\\. \"$:?";
  private static final String NEW_IN_DATABASE = "*<>|";

  /**
   * A namespace from user input, checked.
   *
   * @throws TapdbException {@link ErrorCode#INVALID_NAMESPACE} naming what is wrong
   */
  public static Namespace of(String database, String collection) {
    checkDatabase(database);
    String problem = problem(database, collection);
    if (problem != null) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE,
          "Invalid namespace specified '" + database + "." + collection + "': " + problem);
    }
    return new Namespace(database, collection);
  }

  /** Splits {@code database.collection} at the first dot and checks both parts. */
  public static Namespace parse(String full) {
    int dot = full.indexOf('.');
    return dot < 0 ? of(full, "") : of(full.substring(0, dot), full.substring(dot + 1));
  }

  /**
   * Checks the name of a database.
   *
   * @throws TapdbException {@link ErrorCode#INVALID_NAMESPACE} if it is not valid
   */
  public static void checkDatabase(String database) {
    boolean banned =
        database.isEmpty()
            || utf8Length(database) > MAX_DATABASE_BYTES
            || hasBannedCharacter(database);
    if (banned) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE,
          "Invalid database name: '"
              + database
              + "'; it must have 1 to "
              + MAX_DATABASE_BYTES
              + " bytes and must not contain any of "
              + BANNED_IN_DATABASE);
    }
  }

  /** Every request has its names checked, so those in ASCII are not encoded for it. */
  private static int utf8Length(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (name.charAt(i) > Byte.MAX_VALUE) {
        return name.getBytes(StandardCharsets.UTF_8).length;
      }
    }
    return name.length();
  }

  private static boolean hasBannedCharacter(String database) {
    for (int i = 0; i < database.length(); i++) {
      char c = database.charAt(i);
      if (!Character.isLetter(c) && (c == 0 || BANNED_IN_DATABASE.indexOf(c) >= 0)) {
        return true;
      }
    }
    return false;
  }

  /** The profiler's collection of a database. */
  public static Namespace profile(String database) {
    return new Namespace(database, PROFILE);
  }

  /** The collection that shows the definitions of the views of a database. */
  public static Namespace viewList(String database) {
    return new Namespace(database, VIEWS);
  }

  /** The collection in which {@code $out} collects its results before they replace the target. */
  public static Namespace unfinishedOutput(String database, UUID uuid) {
    return new Namespace(database, UNFINISHED + uuid);
  }

  /** The collection in which a clone grows before it gets its name. */
  public static Namespace unfinishedClone(String database, UUID uuid) {
    return new Namespace(database, UNFINISHED_CLONE + uuid);
  }

  private static String problem(String database, String collection) {
    if (collection.isEmpty()) {
      return "the collection name is empty";
    }
    if (collection.startsWith(".")) {
      return "a collection name must not start with a dot";
    }
    if (collection.indexOf('$') >= 0 || collection.indexOf('\0') >= 0) {
      return "a collection name must not contain '$' or a null character";
    }
    int bytes = utf8Length(database) + 1 + utf8Length(collection);
    return bytes > MAX_BYTES ? "it is " + bytes + " bytes long, the maximum is " + MAX_BYTES : null;
  }

  /** Whether the collection belongs to this node only and is never replicated. */
  public boolean isLocal() {
    return database.equals("local") || isProfile();
  }

  /** Whether this is the profiler's collection. */
  public boolean isProfile() {
    return collection.equals(PROFILE);
  }

  /** Whether this is the {@link #viewList} of its database. */
  public boolean isViewList() {
    return collection.equals(VIEWS);
  }

  /** The name under which a time series collection of this name is read and filled as buckets. */
  public Namespace buckets() {
    return new Namespace(database, BUCKETS + collection);
  }

  /** Whether this is the name for the {@link #buckets} of a collection. */
  public boolean isBuckets() {
    return collection.startsWith(BUCKETS);
  }

  /** The collection whose {@link #buckets} this names; otherwise this one. */
  public Namespace withoutBuckets() {
    return isBuckets() ? new Namespace(database, collection.substring(BUCKETS.length())) : this;
  }

  /** Whether this collection has the results of an unfinished {@code $out}, which no user sees. */
  public boolean isUnfinishedOutput() {
    return collection.startsWith(UNFINISHED);
  }

  /** Whether this collection is an unfinished clone, which no user sees. */
  public boolean isUnfinishedClone() {
    return collection.startsWith(UNFINISHED_CLONE);
  }

  /** Whether it is one of {@code admin.system.*}, where users, roles and the feature level are. */
  public boolean isAdminSystem() {
    return isReserved() && database.equals("admin");
  }

  public boolean isSystem() {
    return collection.startsWith("system.");
  }

  /** Whether it is a system collection of the node; stored functions are data of users. */
  public boolean isReserved() {
    return isSystem() && !collection.equals(FUNCTIONS);
  }

  /** Whether releases before 0.7.0 cannot create it. */
  public boolean needsNewFormat() {
    return collection.equals(FUNCTIONS) || hasNewSpelling();
  }

  /** Whether they cannot even parse it. */
  public boolean hasNewSpelling() {
    return collection.endsWith(".") || hasNewSpelling(database);
  }

  /** The same for a database. */
  public static boolean hasNewSpelling(String database) {
    return database.chars().anyMatch(c -> NEW_IN_DATABASE.indexOf(c) >= 0);
  }

  @Override
  public String toString() {
    return database + "." + collection;
  }
}
