// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.watch;

/**
 * What a stream watches.
 *
 * @param database null for all
 * @param collection null for all of the database
 */
record Scope(String database, String collection) {
  boolean has(CommittedChange change) {
    return has(change.namespace()) || (change.target() != null && has(change.target()));
  }

  /** No stream shows system collections, such as that of an unfinished clone. */
  private boolean has(String namespace) {
    if (namespace.startsWith(".system.", namespace.indexOf('.'))) {
      return false;
    }
    return database == null
        || (collection == null
            ? namespace.startsWith(database + ".")
            : namespace.equals(database + "." + collection));
  }

  /** Whether the change ends the stream. */
  boolean endsWith(CommittedChange change) {
    return has(change)
        && switch (change.type()) {
          case "drop", "rename" -> collection != null;
          case "dropDatabase" -> database != null;
          default -> false;
        };
  }

  @Override
  public String toString() {
    return database == null ? "everything" : collection == null ? database : namespace();
  }

  String namespace() {
    return database + "." + collection;
  }
}
