// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.cluster;

import io.tapdb.document.Fields;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.define.CopiedSearchIndexes;
import io.tapdb.engine.define.StoredDefinitions;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks a definition that the origin has sent; what is malformed is a protocol error. */
final class OriginChecks {
  private static final Fields.Errors ERRORS =
      Fields.Errors.ofProtocol("a definition from the origin");

  /** Far more takeovers than there can be, and far from an overflow by further ones. */
  private static final long MAX_GENERATION = Integer.MAX_VALUE;

  private OriginChecks() {}

  static Fields fields(Doc definition) {
    return new Fields(definition, ERRORS);
  }

  static void require(boolean holds, String field) {
    if (!holds) {
      throw ERRORS.invalid(field);
    }
  }

  static void requireDistinct(Stream<?> items, String field) {
    Set<Object> seen = new HashSet<>();
    require(items.allMatch(seen::add), field);
  }

  /** The name of a collection or view that a replica can have. */
  static Namespace replicable(Namespace name, String field) {
    require(!name.isLocal() && !name.isViewList(), field);
    return name;
  }

  /** The collection or view that a field names in a database. */
  static Namespace name(Fields fields, String database, String field) {
    return replicable(Namespace.of(database, fields.string(field)), field);
  }

  /** The specifications in the field {@code indexes}. */
  static List<Doc> indexes(Fields fields, StoredDefinitions stored) {
    List<Doc> specs = fields.docs("indexes");
    specs.forEach(stored::checkIndex);
    requireDistinct(specs.stream().map(WantedIndexes::name), "indexes");
    return specs;
  }

  /** The search indexes of the collection that these fields describe. */
  static List<SearchIndexEntry> searchIndexes(Fields collection) {
    List<SearchIndexEntry> all = SearchIndexEntry.receivedIn(collection);
    all.forEach(CopiedSearchIndexes::check);
    requireDistinct(all.stream().map(SearchIndexEntry::id), "id");
    requireDistinct(all.stream().map(SearchIndexEntry::name), "name");
    return all;
  }

  /** The role of a database that these fields describe. */
  static DatabaseRole role(Fields fields) {
    Namespace.checkDatabase(fields.string("db"));
    String kind = fields.string("role");
    require(
        Arrays.stream(DatabaseRole.Kind.values()).anyMatch(known -> known.label().equals(kind)),
        "role");
    require(fields.count("generation") <= MAX_GENERATION, "generation");
    require(fields.get("diverged").type() == BsonTypes.BOOLEAN, "diverged");
    if (fields.has("lineage")) {
      var unused = fields.uuid("lineage");
    }
    return DatabaseRole.decode(fields.document());
  }
}
