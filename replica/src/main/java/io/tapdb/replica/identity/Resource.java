// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.identity;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;

/**
 * What a privilege is granted on, or needed for.
 *
 * @param database empty for all databases, and if the kind is not {@link Kind#DATA}
 * @param collection empty for a database with all its ordinary collections
 */
public record Resource(Kind kind, String database, String collection) {
  /** The node or its set as a whole. */
  public static final Resource CLUSTER = new Resource(Kind.CLUSTER, "", "");

  /** Everything, system collections and the cluster included. */
  public static final Resource ANY = new Resource(Kind.ANY, "", "");

  /** All databases but {@code local} and {@code config}, without their system collections. */
  public static final Resource ALL_DATABASES = new Resource(Kind.DATA, "", "");

  /** The three forms of a resource document. */
  public enum Kind {
    DATA,
    CLUSTER,
    ANY
  }

  /** A database with all its collections but the system collections. */
  public static Resource database(String database) {
    return new Resource(Kind.DATA, database, "");
  }

  public static Resource collection(String database, String collection) {
    return new Resource(Kind.DATA, database, collection);
  }

  public static Resource of(Namespace collection) {
    return collection(collection.database(), collection.collection());
  }

  /** The collections of that name in all databases. */
  public static Resource inEveryDatabase(String collection) {
    return new Resource(Kind.DATA, "", collection);
  }

  /** The resource as roles name it. */
  public Doc toDoc() {
    DocWriter doc = new DocWriter(64);
    return switch (kind) {
      case CLUSTER -> doc.put("cluster", true).build();
      case ANY -> doc.put("anyResource", true).build();
      case DATA -> doc.put("db", database).put("collection", collection).build();
    };
  }

  /** The resource in words, for messages. */
  @Override
  public String toString() {
    if (kind != Kind.DATA) {
      return kind == Kind.CLUSTER ? "the cluster" : "any resource";
    }
    if (database.isEmpty()) {
      return collection.isEmpty() ? "all databases" : collection + " in all databases";
    }
    return collection.isEmpty() ? "the database " + database : database + "." + collection;
  }
}
