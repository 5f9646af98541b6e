// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.identity;

import io.tapdb.document.bson.DocWriter;

/**
 * The name of a user or a role, with the database in which it is defined.
 *
 * @param name any text
 * @param database has no dot, so {@link #id} is unambiguous
 */
public record QualifiedName(String name, String database) {
  /** The {@code _id} of the document that stores the user or role. */
  public String id() {
    return database + "." + name;
  }

  /**
   * Writes the two fields by which commands name it.
   *
   * @param kind {@code user} or {@code role}
   */
  public DocWriter write(DocWriter into, String kind) {
    return into.put(kind, name).put("db", database);
  }

  @Override
  public String toString() {
    return name + "@" + database;
  }
}
