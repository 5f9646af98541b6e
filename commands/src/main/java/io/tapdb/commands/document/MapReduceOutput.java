// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.document;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The field {@code out} of {@code mapReduce}.
 *
 * @param database null for that of the command
 * @param collection null if the results are in the reply
 */
record MapReduceOutput(Mode mode, String database, String collection) {
  /** What becomes of the results. */
  enum Mode {
    INLINE,
    REPLACE,
    MERGE,
    REDUCE;

    String field() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final Set<String> INTERNAL = Set.of("admin", "config", "local");

  /** Whether a command, which may be malformed, asks for a collection. */
  static boolean writes(Doc command) {
    Value out = command.get("out");
    return out.isString() || (out.isDocument() && !out.doc().has(Mode.INLINE.field()));
  }

  static MapReduceOutput parse(Value out) {
    if (out.isString()) {
      return new MapReduceOutput(Mode.REPLACE, null, out.string());
    }
    if (!out.isDocument()) {
      throw bad("'out' must be either a string or an object");
    }
    Doc fields = out.doc();
    Mode mode =
        Stream.of(Mode.values())
            .filter(each -> fields.has(each.field()))
            .findFirst()
            .orElseThrow(() -> bad("'out' requires 'replace', 'merge' or 'reduce'"));
    Value given = fields.get(mode.field());
    if (mode == Mode.INLINE) {
      if (fields.size() > 1) {
        throw new TapdbException(ErrorCode.INVALID_OPTIONS, "'inline' must be specified alone");
      }
      if (!given.isNumber() || Numbers.toDouble(given) != 1) {
        throw bad("'inline' takes only numeric '1'");
      }
      return new MapReduceOutput(mode, null, null);
    }
    if (!given.isString()) {
      throw bad("'" + mode.field() + "' supports only string consisting of output collection name");
    }
    checkOptions(fields.without(mode.field()));
    return new MapReduceOutput(
        mode, fields.has("db") ? fields.get("db").string() : null, given.string());
  }

  private static void checkOptions(Doc options) {
    if (!options.without("db", "sharded", "nonAtomic").isEmpty()) {
      throw bad("'out' supports only one output type with a collection name, and 'db'");
    }
    if (options.has("db") && !options.get("db").isString()) {
      throw bad("db field value must be string");
    }
    for (String flag : List.of("sharded", "nonAtomic")) {
      if (options.has(flag) && !options.get(flag).sameBytes(Value.TRUE)) {
        throw bad(flag + " field value must be true");
      }
    }
    if (options.has("sharded")) {
      throw new TapdbException(
          ErrorCode.INVALID_OPTIONS, "the output cannot be sharded: this server has no sharding");
    }
  }

  private static TapdbException bad(String message) {
    return new TapdbException(ErrorCode.BAD_VALUE, message);
  }

  /** The collection that a command on that database writes. */
  Namespace target(String ofCommand) {
    Namespace target = Namespace.of(database == null ? ofCommand : database, collection);
    if (database != null && INTERNAL.contains(database)) {
      throw new TapdbException(
          ErrorCode.COMMAND_NOT_SUPPORTED, "cannot target internal database as output");
    }
    return target;
  }

  /** The field {@code result} of the reply. */
  Value shown() {
    return database == null
        ? Value.of(collection)
        : Value.of(new DocWriter().put("db", database).put("collection", collection).build());
  }
}
