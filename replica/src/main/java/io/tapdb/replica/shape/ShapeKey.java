// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.shape;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.index.KeyPatterns;
import io.tapdb.engine.query.ResolvedView;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.replica.parameter.QueryShape;
import io.tapdb.replica.parameter.ShownQueryShape;
import io.tapdb.replica.port.Connection;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * What executions have in common if they are counted together: the shape of their query, their
 * client, and the options that are no part of a shape. It has no values of a request.
 *
 * @param document the {@code key} of {@code $queryStats}, apart from what the catalog decides
 */
public record ShapeKey(Doc document) {
  private static final int MAX_SHAPE_BYTES = 16 << 10;
  private static final String HINT = "hint";
  private static final String NAMED_HINT = "$hint";
  private static final Set<String> INDEX_KINDS = Set.of("2d", "2dsphere", "hashed", "text");
  private static final List<String> NUMBERS = List.of("maxTimeMS", "batchSize");
  private static final List<String> SWITCHES =
      List.of("noCursorTimeout", "allowPartialResults", "apiStrict", "apiDeprecationErrors");

  /**
   * The key of a request.
   *
   * @throws TapdbException if it would be too large
   */
  static ShapeKey of(String command, String database, Doc request, Doc client) {
    Value name = request.get(request.firstName());
    String collection = name.isString() ? name.string() : AggregateRequest.NO_COLLECTION;
    return of(new Namespace(database, collection), command, request::get, client);
  }

  /**
   * The same for a statement.
   *
   * @param fields gives the fields of the statement, or else those of its request
   * @throws TapdbException if it would be too large
   */
  static ShapeKey of(
      Namespace namespace, String command, Function<String, Value> fields, Doc client) {
    DocWriter key =
        new DocWriter(512)
            .put("queryShape", ShownQueryShape.of(namespace, command, fields, MAX_SHAPE_BYTES))
            .put("client", client.isEmpty() ? Value.MISSING : Value.of(client));
    Value comment = fields.apply("comment");
    if (!comment.isMissing()) {
      key.put("comment", comment.isNumber() ? "?number" : "?" + BsonTypes.name(comment.type()));
    }
    choice("readConcern", "level", fields, key);
    choice("$readPreference", "mode", fields, key);
    key.put("apiVersion", fields.apply("apiVersion"));
    hint(fields.apply(HINT), key);
    NUMBERS.stream()
        .filter(name -> fields.apply(name).isNumber())
        .forEach(name -> key.put(name, "?number"));
    SWITCHES.stream()
        .filter(name -> !fields.apply(name).isNullish())
        .forEach(name -> key.put(name, KeyPatterns.isSet(fields.apply(name))));
    if (command.equals("aggregate")) {
      key.open("cursor").put("batchSize", "?number").close();
    } else if (command.equals("insert") || command.equals("update") || command.equals("delete")) {
      Value ordered = fields.apply("ordered");
      key.put("ordered", ordered.isNullish() || KeyPatterns.isSet(ordered))
          .put(
              "bypassDocumentValidation",
              KeyPatterns.isSet(fields.apply("bypassDocumentValidation")));
    }
    if (key.size() > 2 * MAX_SHAPE_BYTES) {
      throw new TapdbException(ErrorCode.BSON_OBJECT_TOO_LARGE, "the key is too large");
    }
    return new ShapeKey(key.build().detached());
  }

  /** Of such an option only the keyword is kept: its other fields are times and free text. */
  private static void choice(
      String option, String field, Function<String, Value> fields, DocWriter key) {
    Value given = fields.apply(option);
    if (given.isDocument() && given.doc().get(field).isString()) {
      key.open(option).put(field, given.doc().get(field)).close();
    }
  }

  /** A hint is not checked if its collection does not exist, so it may hold anything. */
  private static void hint(Value hint, DocWriter key) {
    if (hint.isString() && hint.length() <= MAX_SHAPE_BYTES) {
      key.open(HINT).put(NAMED_HINT, hint).close();
    } else if (hint.isDocument() && !hint.doc().isEmpty() && hint.length() <= MAX_SHAPE_BYTES) {
      key.open(HINT);
      FieldCursor field = hint.doc().fields();
      while (field.next()) {
        Value kind = field.value();
        if (kind.isNumber()) {
          key.put(field.name(), Numbers.toDouble(kind) < 0 ? -1 : 1);
        } else {
          boolean isKnown = kind.isString() && INDEX_KINDS.contains(kind.string());
          key.put(field.name(), isKnown ? kind.string() : "?" + BsonTypes.name(kind.type()));
        }
      }
      key.close();
    }
  }

  public Doc shape() {
    return document.get("queryShape").doc();
  }

  /** The name that the client gives its application; empty if it gives none. */
  public String appName() {
    return document.has("client") ? Connection.appName(document.get("client").doc()) : "";
  }

  public boolean hasHint() {
    return document.has(HINT);
  }

  /** The hash by which {@code $queryStats} tells its rows apart. */
  public String hash() {
    return Base64.getEncoder().encodeToString(QueryShape.sha256(document));
  }

  /** The key as clients see it. The name in a hint is shown only if an index has it. */
  public Doc shown(Catalog catalog) {
    List<Namespace> namespaces = namespaces(shape());
    Namespace own = namespaces.getFirst();
    CollectionEntry collection = catalog.find(own);
    DocWriter shown = new DocWriter(document.length() + 64).copyAllBut(document, HINT);
    shown.put("collectionType", type(own, catalog));
    Value hint = document.get(HINT);
    Value name = hint.isDocument() ? hint.doc().get(NAMED_HINT) : Value.MISSING;
    if (name.isString() && (collection == null || collection.index(name.string()) == null)) {
      shown.open(HINT).put(NAMED_HINT, "?string").close();
    } else {
      shown.put(HINT, hint);
    }
    if (namespaces.size() > 1) {
      shown.openArray("otherNss");
      for (Namespace other : namespaces.subList(1, namespaces.size())) {
        shown.addOpen().put("db", other.database()).put("coll", other.collection()).close();
      }
      shown.close();
    }
    return shown.build();
  }

  private String type(Namespace namespace, Catalog catalog) {
    List<Doc> stages = stages(shape().get("pipeline"));
    if (!stages.isEmpty() && stages.getFirst().has("$changeStream")) {
      return "changeStream";
    }
    CollectionEntry collection = catalog.find(namespace);
    if (collection != null) {
      return collection.isTimeSeries() ? "timeseries" : "collection";
    }
    if (namespace.collection().equals(AggregateRequest.NO_COLLECTION)) {
      return "virtual";
    }
    return ResolvedView.exists(catalog, namespace) ? "view" : "nonExistent";
  }

  /** The collections that a shape names: its own, then those that its stages join or write. */
  public static List<Namespace> namespaces(Doc shape) {
    Doc own = shape.get("cmdNs").doc();
    String database = own.get("db").string();
    Set<Namespace> all = new LinkedHashSet<>();
    all.add(new Namespace(database, own.get("coll").string()));
    addNamed(shape.get("pipeline"), database, all);
    return List.copyOf(all);
  }

  private static void addNamed(Value pipeline, String database, Set<Namespace> all) {
    for (Doc stage : stages(pipeline)) {
      String name = String.valueOf(stage.firstName());
      Value argument = stage.get(name);
      Doc options = argument.isDocument() ? argument.doc() : Doc.EMPTY;
      switch (name) {
        case "$facet" -> options.values().forEach(facet -> addNamed(facet, database, all));
        case "$lookup", "$graphLookup" -> add(options.get("from"), database, all);
        case "$unionWith", "$out" -> add(argument, database, all);
        case "$merge" -> add(argument.isString() ? argument : options.get("into"), database, all);
        default -> {}
      }
      if (name.equals("$lookup") || name.equals("$unionWith")) {
        addNamed(options.get("pipeline"), database, all);
      }
    }
  }

  private static void add(Value name, String database, Set<Namespace> all) {
    Value collection = name.isDocument() ? name.doc().get("coll") : name;
    Value other = name.isDocument() ? name.doc().get("db") : Value.MISSING;
    if (collection.isString()) {
      all.add(new Namespace(other.isString() ? other.string() : database, collection.string()));
    }
  }

  private static List<Doc> stages(Value pipeline) {
    return pipeline.isArray()
        ? pipeline.doc().values().stream().filter(Value::isDocument).map(Value::doc).toList()
        : List.of();
  }
}
