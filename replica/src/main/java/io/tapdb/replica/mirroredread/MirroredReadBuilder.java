// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.mirroredread;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.List;

/**
 * Builds the command that a secondary runs for a mirrored read: the same query, or the query by
 * which a write finds its documents, with at most one result document.
 */
final class MirroredReadBuilder {
  /** The command that the secondary runs. */
  static final String COMMAND = "_mirroredRead";

  private static final List<String> OF_FIND =
      List.of("filter", "sort", "skip", "limit", "hint", "collation", "min", "max", "let");
  private static final List<String> OF_COUNT =
      List.of("query", "skip", "limit", "hint", "collation");
  private static final List<String> OF_DISTINCT = List.of("key", "query", "hint", "collation");

  private MirroredReadBuilder() {}

  /** The mirrored form of a command, or null if it reads nothing. */
  static Doc of(String database, Doc command) {
    return isBulk(command) ? ofBulk(command) : copy(database, read(command));
  }

  private static Doc copy(String database, Doc read) {
    return read == null
        ? null
        : new DocWriter(read.length() + 64).put("database", database).put("read", read).build();
  }

  /**
   * The message to a secondary with several mirrored reads.
   *
   * @param maxTimeMillis time limit for all of them together
   */
  static Doc message(List<Doc> copies, int maxTimeMillis) {
    return new DocWriter()
        .put(COMMAND, 1)
        .putDocs("copies", copies)
        .put("maxTimeMS", maxTimeMillis)
        .build();
  }

  /**
   * Whether a command contains a query. For a bulk write that is its first update, if there is one.
   */
  static boolean reads(Doc command) {
    return !isBulk(command) || firstUpdate(command) != null;
  }

  private static boolean isBulk(Doc command) {
    return "bulkWrite".equals(command.firstName());
  }

  private static Doc firstUpdate(Doc bulk) {
    Value operations = bulk.get("ops");
    if (!operations.isArray()) {
      return null;
    }
    FieldCursor each = operations.doc().fields();
    while (each.next()) {
      if (each.value().isDocument() && "update".equals(each.value().doc().firstName())) {
        return each.value().doc();
      }
    }
    return null;
  }

  /** A bulk write belongs to no database; its operations name theirs. */
  private static Doc ofBulk(Doc command) {
    Doc update = firstUpdate(command);
    String namespace = update == null ? "" : namespace(command, update.get("update"));
    int dot = namespace.indexOf('.');
    if (dot < 0 || !update.get("filter").isDocument()) {
      return null;
    }
    DocWriter copy = new DocWriter(update.length() + 64).put("find", namespace.substring(dot + 1));
    take(update, List.of("filter", "sort", "hint", "collation"), copy);
    take(command, List.of("let"), copy);
    single(copy);
    return copy(namespace.substring(0, dot), local(copy));
  }

  /** The string at an index of a list, or an empty string. */
  private static String namespace(Doc bulk, Value place) {
    Value names = bulk.get("nsInfo");
    if (!names.isArray() || !place.isNumber()) {
      return "";
    }
    Value info = names.doc().get(Long.toString(Numbers.toLong(place)));
    boolean named = info.isDocument() && info.doc().get("ns").isString();
    return named ? info.doc().get("ns").string() : "";
  }

  private static Doc read(Doc command) {
    String name = command.firstName();
    Value collection = command.get(name);
    if (!collection.isString()) {
      return null;
    }
    DocWriter copy = new DocWriter(command.length() + 64);
    switch (name) {
      case "find" -> {
        copy.put("find", collection);
        take(command, OF_FIND, copy);
        single(copy);
      }
      case "count" -> {
        copy.put("count", collection);
        take(command, OF_COUNT, copy);
      }
      case "distinct" -> {
        copy.put("distinct", collection);
        take(command, OF_DISTINCT, copy);
      }
      case "findAndModify", "findandmodify" -> {
        copy.put("find", collection);
        rename(command, "query", copy);
        take(command, List.of("sort", "hint", "collation", "let"), copy);
        single(copy.put("limit", 1));
      }
      case "update" -> {
        return update(command, collection, copy);
      }
      default -> {
        return null;
      }
    }
    return local(copy);
  }

  private static Doc update(Doc command, Value collection, DocWriter copy) {
    Value statements = command.get("updates");
    Value first = statements.isArray() ? statements.doc().get("0") : Value.MISSING;
    if (!first.isDocument() || !first.doc().get("q").isDocument()) {
      return null;
    }
    copy.put("find", collection).put("filter", first.doc().get("q"));
    take(first.doc(), List.of("sort", "hint", "collation"), copy);
    take(command, List.of("let"), copy);
    single(copy);
    return local(copy);
  }

  private static void take(Doc from, List<String> fields, DocWriter into) {
    FieldCursor field = from.fields();
    while (field.next()) {
      if (fields.contains(field.name())) {
        into.put(field.name(), positive(field.name(), field.value()));
      }
    }
  }

  /** A count accepts a negative limit, which means the same as a positive one; a find does not. */
  private static Value positive(String name, Value value) {
    boolean negative = name.equals("limit") && value.isNumber() && Numbers.toLong(value) < 0;
    return negative ? Value.of(Math.abs(Numbers.toLong(value))) : value;
  }

  private static void rename(Doc from, String name, DocWriter into) {
    Value filter = from.get(name);
    if (filter.isDocument()) {
      into.put("filter", filter);
    }
  }

  private static void single(DocWriter copy) {
    copy.put("batchSize", 1).put("singleBatch", true);
  }

  private static Doc local(DocWriter copy) {
    return copy.open("readConcern").put("level", "local").close().build();
  }
}
