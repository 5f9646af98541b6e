// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.QueryPaths;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.Truth;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.NearFilter;
import io.tapdb.document.geo.NearQuery;

/** The parsed arguments of a {@code $geoNear}. Filled by the parser and immutable afterwards. */
final class GeoNearArguments {
  private final Operation operation;
  private Expression near;
  private Expression minDistance;
  private Expression maxDistance;
  private FieldPath distanceField;
  private FieldPath locationField;
  private FieldPath key;
  private Filter query = Always.TRUE;
  private boolean spherical;
  private double multiplier = 1;

  GeoNearArguments(Value specification, ParseContext context) {
    this.operation = context.operation();
    if (!specification.isDocument()) {
      throw new TapdbException(
          specification.isArray()
              ? QueryErrorCode.GEO_NEAR_WITHOUT_POINT
              : QueryErrorCode.GEO_NEAR_NOT_OBJECT,
          "invalid parameter: expected an object ($geoNear)");
    }
    FieldCursor field = specification.doc().fields();
    while (field.next()) {
      argument(field.name(), field.value(), context);
    }
    if (near == null) {
      throw new TapdbException(
          QueryErrorCode.GEO_NEAR_WITHOUT_POINT, "$geoNear requires a 'near' argument");
    }
  }

  private void argument(String name, Value value, ParseContext context) {
    switch (name) {
      case "near" -> near = constant(name, value, 5860402, context);
      case "minDistance" -> minDistance = constant(name, value, 7555701, context);
      case "maxDistance" -> maxDistance = constant(name, value, 7555702, context);
      case "distanceField" -> distanceField = path(name, value, QueryErrorCode.GEO_NEAR_FIELD);
      case "includeLocs" -> locationField = path(name, value, QueryErrorCode.GEO_NEAR_LOCATIONS);
      case "key" -> key = key(value);
      case "spherical" -> spherical = Truth.of(value);
      case "distanceMultiplier" -> multiplier = notNegative(name, value);
      case "query" -> query = query(value, context);
      case "uniqueDocs" -> {
        // each document is returned once in any case
      }
      case "limit" -> throw removed(name, QueryErrorCode.GEO_NEAR_LIMIT);
      case "num" -> throw removed(name, QueryErrorCode.GEO_NEAR_NUM);
      default ->
          throw new TapdbException(ErrorCode.BAD_VALUE, "Unknown argument to $geoNear: " + name);
    }
  }

  private static Expression constant(String name, Value value, int code, ParseContext context) {
    Expression expression = ExpressionParser.parse(value, context);
    Dependencies read = new Dependencies();
    expression.addDependencies(read);
    if (read.isWhole() || !read.paths().isEmpty()) {
      throw new TapdbException(
          AnyErrorCode.of(code), "$geoNear requires a constant " + name + " argument");
    }
    return expression;
  }

  private static FieldPath path(String name, Value value, AnyErrorCode code) {
    if (!value.isString()) {
      throw new TapdbException(code, "$geoNear requires that '" + name + "' option is a String");
    }
    return QueryPaths.parse(value.string());
  }

  private static FieldPath key(Value value) {
    if (value.sameBytes(Value.of(""))) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "$geoNear parameter 'key' cannot be the empty string");
    }
    return path("key", value, ErrorCode.TYPE_MISMATCH);
  }

  private static Filter query(Value value, ParseContext context) {
    if (!value.isDocument()) {
      throw new TapdbException(ErrorCode.TYPE_MISMATCH, "query must be an object");
    }
    return Filters.parse(value.doc(), context);
  }

  private static double notNegative(String name, Value value) {
    if (!value.isNumber()) {
      throw new TapdbException(ErrorCode.TYPE_MISMATCH, name + " must be a number");
    }
    if (!(Numbers.toDouble(value) >= 0)) {
      throw new TapdbException(ErrorCode.BAD_VALUE, name + " must be nonnegative");
    }
    return Numbers.toDouble(value);
  }

  private static TapdbException removed(String name, AnyErrorCode code) {
    return new TapdbException(
        code,
        "$geoNear no longer supports the '" + name + "' parameter. Use a $limit stage instead.");
  }

  /** The search, computed from the arguments that may be expressions. */
  NearFilter near() {
    Value point = evaluate(near);
    if (!point.isDocument() && !point.isArray()) {
      throw new TapdbException(
          QueryErrorCode.GEO_NEAR_POINT_TYPE,
          "$geoNear requires near argument to be a GeoJSON object or a legacy point(array)");
    }
    return around(
        point,
        minDistance == null ? 0 : notNegative("minDistance", evaluate(minDistance)),
        maxDistance == null
            ? Double.POSITIVE_INFINITY
            : notNegative("maxDistance", evaluate(maxDistance)));
  }

  /** A search that any geospatial index can begin, in place of one that is invalid. */
  NearFilter anywhere() {
    Value origin = DocWriter.array().add(Value.of(0)).add(Value.of(0)).buildArray();
    return new NearFilter(key, NearQuery.around(origin, true, 0, 0), Doc.EMPTY, operation.meter());
  }

  private NearFilter around(Value point, double min, double max) {
    Doc shown =
        new DocWriter()
            .put(spherical ? "$nearSphere" : "$near", point)
            .put("$minDistance", minDistance == null ? Value.MISSING : Value.of(min))
            .put("$maxDistance", maxDistance == null ? Value.MISSING : Value.of(max))
            .build();
    return new NearFilter(
        key, NearQuery.around(point, spherical, min, max), shown, operation.meter());
  }

  private Value evaluate(Expression constant) {
    return constant.evaluate(Doc.EMPTY, new Variables(operation));
  }

  Filter query() {
    return query;
  }

  /** Null if the distance is only metadata. */
  FieldPath distanceField() {
    return distanceField;
  }

  /** The field for the nearest shape, or null. */
  FieldPath locationField() {
    return locationField;
  }

  double multiplier() {
    return multiplier;
  }
}
