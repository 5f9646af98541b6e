// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Fields;
import io.tapdb.document.Namespace;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.Set;

/**
 * The collection that a stage writes to.
 *
 * @param database its database, or null for that of the aggregation
 */
record OutputTarget(String database, String collection) {
  private static final Set<String> INTERNAL = Set.of("admin", "config", "local");

  /** Parses {@code {db, coll}}. Without {@code coll}, the name of the collection is empty. */
  static OutputTarget parse(String subject, Doc name) {
    Fields fields = Fields.of(subject, name).only(Set.of("db", "coll")::contains);
    String database = fields.optional("db", BsonTypes.STRING).map(Value::string).orElse("");
    return new OutputTarget(
        database.isEmpty() ? null : database,
        fields.optional("coll", BsonTypes.STRING).map(Value::string).orElse(""));
  }

  /**
   * The full name, checked.
   *
   * @param cannot how the error messages begin
   */
  Namespace in(
      String defaultDatabase, String cannot, QueryErrorCode ofSystem, QueryErrorCode ofInternal) {
    Namespace target = Namespace.of(database == null ? defaultDatabase : database, collection);
    if (target.isSystem()) {
      throw new TapdbException(ofSystem, cannot + " to special collection: " + collection);
    }
    if (INTERNAL.contains(target.database())) {
      throw new TapdbException(ofInternal, cannot + " to internal database: " + target.database());
    }
    return target;
  }
}
