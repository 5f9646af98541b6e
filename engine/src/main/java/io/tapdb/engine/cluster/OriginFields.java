// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.cluster;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.define.StoredDefinitions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads a definition that the origin has sent; what is malformed is a protocol error. */
record OriginFields(Doc document) {
  /** Far more takeovers than there can be, and far from an overflow by further ones. */
  private static final long MAX_GENERATION = Integer.MAX_VALUE;

  static void require(boolean holds, String field) {
    if (!holds) {
      throw new TapdbException(
          ErrorCode.PROTOCOL_ERROR,
          "the field '" + field + "' of a definition from the origin is missing or not valid");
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

  boolean has(String name) {
    return document.has(name);
  }

  private static Value typed(Value value, byte type, String name) {
    require(value.type() == type, name);
    return value;
  }

  String text(String name) {
    return typed(document.get(name), BsonTypes.STRING, name).string();
  }

  long count(String name) {
    long count = typed(document.get(name), BsonTypes.INT64, name).int64();
    require(count >= 0, name);
    return count;
  }

  Doc doc(String name) {
    return typed(document.get(name), BsonTypes.DOCUMENT, name).doc();
  }

  UUID uuid(String name) {
    Value uuid = typed(document.get(name), BsonTypes.BINARY, name);
    require(uuid.binaryData().length == 2 * Long.BYTES, name);
    return CollectionEntry.uuidOf(uuid);
  }

  /** The collection or view that a field names in a database. */
  Namespace name(String database, String field) {
    return replicable(Namespace.of(database, text(field)), field);
  }

  List<String> texts(String name) {
    return list(name, BsonTypes.STRING, Value::string);
  }

  <T> List<T> each(String name, Function<OriginFields, T> reader) {
    return list(name, BsonTypes.DOCUMENT, item -> reader.apply(new OriginFields(item.doc())));
  }

  /** The specifications in the field {@code indexes}. */
  List<Doc> indexes(StoredDefinitions stored) {
    List<Doc> specs = each("indexes", OriginFields::document);
    specs.forEach(stored::checkIndex);
    requireDistinct(specs.stream().map(WantedIndexes::name), "indexes");
    return specs;
  }

  /** This document as the role of a database. */
  DatabaseRole role() {
    Namespace.checkDatabase(text("db"));
    String kind = text("role");
    require(
        Arrays.stream(DatabaseRole.Kind.values()).anyMatch(known -> known.label().equals(kind)),
        "role");
    require(count("generation") <= MAX_GENERATION, "generation");
    require(document.get("diverged").type() == BsonTypes.BOOLEAN, "diverged");
    if (has("lineage")) {
      var unused = uuid("lineage");
    }
    return DatabaseRole.decode(document);
  }

  private <T> List<T> list(String name, byte type, Function<Value, T> reader) {
    List<T> items = new ArrayList<>();
    FieldCursor item = typed(document.get(name), BsonTypes.ARRAY, name).doc().fields();
    while (item.next()) {
      items.add(reader.apply(typed(item.value(), type, name)));
    }
    return items;
  }
}
