// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import java.util.List;

/**
 * The collections that advice is asked for; those of the node's own databases are never among them.
 *
 * @param database null for all
 * @param collection null for all
 */
record Scope(String database, String collection) {
  static Scope of(Arguments request) {
    Scope scope = new Scope(request.string("database", null), request.string("collection", null));
    if (scope.database != null) {
      Namespace.checkDatabase(scope.database);
    }
    if (scope.collection != null && (scope.database == null || scope.collection.isEmpty())) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "'collection' must be a name, and needs a 'database'");
    }
    return scope;
  }

  boolean has(Namespace namespace) {
    return !Catalog.isOfNode(namespace.database())
        && (database == null || database.equals(namespace.database()))
        && (collection == null || collection.equals(namespace.collection()));
  }

  /** Its collections in a catalog, by name. */
  List<CollectionEntry> in(Catalog catalog) {
    return (database == null ? catalog.all() : catalog.inDatabase(database))
        .stream().filter(each -> has(each.namespace())).toList();
  }

  DocWriter write(DocWriter into) {
    return into.put("database", database == null ? Value.MISSING : Value.of(database))
        .put("collection", collection == null ? Value.MISSING : Value.of(collection));
  }
}
