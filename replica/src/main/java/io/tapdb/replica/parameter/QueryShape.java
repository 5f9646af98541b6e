// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.parameter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.request.AggregateRequest;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The shape of a {@code find}, {@code distinct} or {@code aggregate}: the request with a name for
 * the type of each constant, and without what only says how the results are delivered.
 *
 * <p>Settings are stored under its hash, so it is a part of the data format. That is why it is made
 * from the text of the request, whatever the parsers make of it. The request may be malformed.
 *
 * <p>Statistics have the {@link #shown} form of a shape. That form exists for more commands, and
 * hides the few constants that the stored form keeps.
 */
public final class QueryShape {
  /** The fields that count, in their order, by command. */
  private static final Map<String, List<String>> FIELDS =
      Map.of(
          "find",
              List.of(
                  "filter",
                  "projection",
                  "min",
                  "max",
                  "sort",
                  "limit",
                  "skip",
                  "singleBatch",
                  "allowDiskUse",
                  "returnKey",
                  "showRecordId",
                  "tailable",
                  "awaitData"),
          "distinct", List.of("key", "query"),
          "aggregate", List.of("pipeline", "allowDiskUse"));

  /** The same for the commands and statements that have no settings. */
  private static final Map<String, List<String>> SHOWN_FIELDS =
      Map.of(
          "count", List.of("query", "limit", "skip"),
          "insert", List.of(),
          "update", List.of("q", "u", "c", "arrayFilters", "sort", "multi", "upsert"),
          "delete", List.of("q", "multi"),
          "findAndModify",
              List.of(
                  "query", "sort", "update", "arrayFilters", "fields", "remove", "new", "upsert"));

  /** The options and stages whose text is a name or a keyword. */
  private static final Set<String> NAMING =
      Set.of(
          "$count",
          "$merge",
          "$unionWith",
          "$unwind",
          "as",
          "coll",
          "connectFromField",
          "connectToField",
          "db",
          "depthField",
          "distanceField",
          "field",
          "foreignField",
          "from",
          "includeArrayIndex",
          "includeLocs",
          "key",
          "localField",
          "whenMatched",
          "whenNotMatched");

  /** How many times its size a growing writer may take. */
  private static final int GROWTH = 3;

  private final DocWriter shape = new DocWriter();
  private final Operation operation;
  private final boolean shown;
  private final int maxBytes;
  private long charged;

  private QueryShape(Operation operation, boolean shown, int maxBytes) {
    this.operation = operation;
    this.shown = shown;
    this.maxBytes = maxBytes;
  }

  public static boolean existsFor(Doc command) {
    return !command.isEmpty() && FIELDS.containsKey(command.firstName());
  }

  /** The shape of a command for which one {@link #existsFor exists}; charged to the operation. */
  public static Doc of(String database, Doc command, Operation operation) {
    String name = command.firstName();
    Value collection = command.get(name);
    Namespace namespace =
        new Namespace(
            database, collection.isString() ? collection.string() : AggregateRequest.NO_COLLECTION);
    return new QueryShape(operation, false, Integer.MAX_VALUE)
        .command(namespace, name, command::get);
  }

  /**
   * The shape that statistics show of a request or a statement that has been parsed.
   *
   * @param fields gives its fields by name
   * @throws TapdbException if the shape has more than {@code maxBytes}
   */
  public static Doc shown(
      Namespace namespace, String command, Function<String, Value> fields, int maxBytes) {
    return new QueryShape(Operation.UNSTOPPABLE, true, maxBytes)
        .command(namespace, command, fields);
  }

  /** The hash of that shape, as users see it. */
  public static String hash(String database, Doc command, Operation operation) {
    return hash(of(database, command, operation));
  }

  /** The hash of a shape. */
  public static String hash(Doc shape) {
    return HexFormat.of().withUpperCase().formatHex(sha256(shape));
  }

  /** The digest of a shape, or of a key that has one. */
  public static byte[] sha256(Doc shape) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update(shape.bytes(), shape.offset(), shape.length());
      return digest.digest();
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every JDK has SHA-256", impossible);
    }
  }

  private Doc command(Namespace namespace, String name, Function<String, Value> fields) {
    shape.open("cmdNs").put("db", namespace.database()).put("coll", namespace.collection()).close();
    options(fields, List.of("collation", "let"));
    shape.put("command", name);
    options(fields, FIELDS.getOrDefault(name, SHOWN_FIELDS.get(name)));
    return shape.build();
  }

  private void options(Function<String, Value> fields, List<String> names) {
    for (String name : names) {
      Value value = fields.apply(name);
      boolean isEmpty = value.isDocument() && value.doc().isEmpty();
      if (!value.isNullish() && (!isEmpty || name.equals("q"))) {
        option(name, value);
      }
    }
  }

  private void option(String name, Value value) {
    switch (name) {
      case "q" -> filter(name, value);
      case "u", "update" -> update(name, value);
      case "arrayFilters" -> each(name, value, this::filter);
      case "fields" -> each(name, value, this::projected);
      case "multi", "upsert", "remove", "new" -> shape.put(name, isTrue(value));
      case "c", "min", "max" -> each(name, value, shown ? this::constant : this::expression);
      default -> part(name, value);
    }
  }

  private void update(String name, Value update) {
    if (update.isArray()) {
      pipeline(name, update);
    } else if (update.isDocument() && String.valueOf(update.doc().firstName()).startsWith("$")) {
      each(name, update, (operator, paths) -> each(operator, paths, changes(operator)));
    } else {
      constant(name, update);
    }
  }

  private BiConsumer<String, Value> changes(String operator) {
    return switch (operator) {
      case "$rename" -> shape::put;
      case "$unset" -> (path, ignored) -> shape.put(path, 1);
      case "$pull" -> this::condition;
      case "$addToSet", "$push" ->
          (path, value) -> {
            if (value.isDocument() && value.doc().has("$each")) {
              each(path, value, this::constant);
            } else {
              constant(path, value);
            }
          };
      default -> this::constant;
    };
  }

  private void constant(String name, Value value) {
    shape.put(name, typeOf(value));
  }

  /** A field of the command, a stage, or an option of a stage. */
  private void part(String name, Value value) {
    switch (name) {
      case "filter", "query", "$match", "restrictSearchWithMatch" -> filter(name, value);
      case "projection", "$project" -> each(name, value, this::projected);
      case "sort", "sortBy", "$sort" -> each(name, value, this::sorted);
      case "pipeline" -> pipeline(name, value);
      case "$facet" -> each(name, value, this::pipeline);
      case "$rankFusion", "$scoreFusion" -> each(name, value, this::fused);
      case "collation", "into", "on", "partitionByFields", "$out", "$unset" ->
          shape.put(name, value);
      case "$densify",
          "$fill",
          "$geoNear",
          "$graphLookup",
          "$lookup",
          "$merge",
          "$setWindowFields",
          "$unionWith",
          "$unwind" ->
          each(name, value, this::part);
      default -> {
        if (isNameOrSwitch(name, value)) {
          shape.put(name, value);
        } else {
          expression(name, value);
        }
      }
    }
  }

  /** An option of a fusion, or of its input. */
  private void fused(String name, Value value) {
    switch (name) {
      case "input" -> each(name, value, this::fused);
      case "pipelines" -> each(name, value, this::pipeline);
      default -> part(name, value);
    }
  }

  private boolean isNameOrSwitch(String option, Value value) {
    if (value.type() == BsonTypes.BOOLEAN) {
      return !shown || !(option.equals("startWith") || option.equals("partitionBy"));
    }
    return shown
        ? NAMING.contains(option) && (value.isString() || option.equals("from"))
        : value.isString();
  }

  private void pipeline(String name, Value stages) {
    each(name, stages, (index, stage) -> each(index, stage, this::part));
  }

  /** Several conditions have the shape of their {@code $and}. */
  private void filter(String name, Value filter) {
    if (!filter.isDocument() || filter.doc().size() <= (filter.doc().has("$comment") ? 2 : 1)) {
      each(name, filter, this::condition);
      return;
    }
    shape.open(name).openArray("$and");
    fields(
        filter.doc(),
        (path, value) -> {
          if (!path.equals("$comment")) {
            shape.addOpen();
            condition(path, value);
            shape.close();
          }
        });
    shape.close().close();
  }

  private void condition(String name, Value value) {
    switch (name) {
      case "$and", "$or", "$nor" -> each(name, value, this::filter);
      case "$all", "$elemMatch" -> each(name, value, this::condition);
      case "$expr" -> expression(name, value);
      case "$exists" -> shape.put(name, isTrue(value));
      case "$jsonSchema" -> shape.put(name, shown ? Value.of(typeOf(value)) : value);
      case "$type" -> shape.put(name, value.isArray() ? value : Value.arrayOf(List.of(value)));
      case "$comment" -> {}
      default -> {
        if (name.startsWith("$") && !name.equals("$not")) {
          shape.put(name, typeOf(value));
        } else if (Filters.isOperators(value)) {
          each(name, value, this::condition);
        } else if (value.type() == BsonTypes.REGEX) {
          shape.open(name).put("$regex", "?string").close();
        } else {
          shape.open(name).put("$eq", typeOf(value)).close();
        }
      }
    }
  }

  private void projected(String name, Value value) {
    if (shown && name.equals("$elemMatch")) {
      each(name, value, this::condition);
    } else if (name.startsWith("$")) {
      expression(name, value);
    } else if (value.isNumber()) {
      shape.put(name, isTrue(value));
    } else if (value.isDocument() || value.type() == BsonTypes.BOOLEAN) {
      each(name, value, this::projected);
    } else {
      expression(name, value);
    }
  }

  private static boolean isTrue(Value flag) {
    return flag.isNumber()
        ? Numbers.toDouble(flag) != 0
        : !flag.isNullish() && !flag.sameBytes(Value.FALSE);
  }

  private void sorted(String name, Value direction) {
    shape.put(
        name,
        direction.isNumber() ? Value.of(Numbers.toDouble(direction) < 0 ? -1 : 1) : direction);
  }

  private void expression(String name, Value value) {
    boolean isData = shown && (name.equals("$const") || name.equals("$documents"));
    if (name.equals("$literal") || isData || isConstant(value)) {
      shape.put(name, typeOf(value));
    } else if (value.isString()) {
      shape.put(name, value);
    } else {
      each(name, value, this::expression);
    }
  }

  private boolean isConstant(Value value) {
    if (!value.isArray()) {
      return !value.isDocument() && !(value.isString() && value.string().startsWith("$"));
    }
    FieldCursor element = value.doc().fields();
    while (element.next()) {
      operation.meter().step();
      if (!isConstant(element.value())) {
        return false;
      }
    }
    return true;
  }

  /** Writes a document or an array with the shapes of its fields, and any other value as it is. */
  private void each(String name, Value value, BiConsumer<String, Value> writer) {
    if (value.isDocument()) {
      shape.open(name);
    } else if (value.isArray()) {
      shape.openArray(name);
    } else if (shown && !isNameOrSwitch(name, value)) {
      constant(name, value);
      return;
    } else {
      shape.put(name, value);
      return;
    }
    fields(value.doc(), writer);
    shape.close();
  }

  private void fields(Doc document, BiConsumer<String, Value> writer) {
    FieldCursor field = document.fields();
    while (field.next()) {
      operation.meter().step();
      writer.accept(field.name(), field.value());
      charge();
    }
  }

  private void charge() {
    if (shape.size() > maxBytes) {
      throw new TapdbException(ErrorCode.BSON_OBJECT_TOO_LARGE, "the shape is too large");
    }
    long more = (long) GROWTH * shape.size() - charged;
    if (more >= MemoryClaim.STEP_BYTES) {
      operation.memory().grow(more, "the shape of a query");
      charged += more;
    }
  }

  /** All numbers have one type, and the length of an array does not count unless it is empty. */
  private String typeOf(Value constant) {
    if (!constant.isArray()) {
      return plainType(constant);
    }
    String common = null;
    FieldCursor element = constant.doc().fields();
    while (element.next()) {
      operation.meter().step();
      String type = plainType(element.value());
      common = common == null || common.equals(type) ? type : "";
    }
    return common == null ? "[]" : "?array<" + common + ">";
  }

  private static String plainType(Value constant) {
    return constant.isNumber() ? "?number" : "?" + BsonTypes.name(constant.type());
  }
}
