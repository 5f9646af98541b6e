// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.bson.FieldPath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Random documents, indexes, filters and sorts as JSON, over so few names and values that they meet
 * often. Some fields of a collection have no arrays, since many plans require that.
 */
final class RandomRequests {
  static final String IGNORING_CASE = "{locale: 'en', strength: 2}";

  private static final List<String> PATHS =
      List.of("a", "a", "b", "b", "c", "d.e", "d.f", "d", "d.0", "d.0.e", "d.e.1");

  private final RandomGenerator random;
  private final Set<String> flat = new HashSet<>();
  private final List<List<String>> indexed = new ArrayList<>();

  RandomRequests(RandomGenerator random) {
    this.random = random;
    for (String field : List.of("a", "b", "c", "d", "d.e")) {
      if (random.nextInt(3) > 0) {
        flat.add(field);
      }
    }
  }

  String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  String scalar() {
    return switch (random.nextInt(14)) {
      case 0 -> "null";
      case 1, 2 -> one("'x'", "'X'", "'y'", "''");
      case 3 -> random.nextInt(4) + ".5";
      case 4 -> one("true", "{$date: 1}", "{$numberDouble: 'NaN'}");
      case 5 -> "{$numberDecimal: '" + random.nextInt(4) + one("", ".5") + "'}";
      default -> String.valueOf(random.nextInt(4));
    };
  }

  private String value(int depth, boolean arrays) {
    return switch (random.nextInt(depth == 0 ? 1 : arrays ? 9 : 6)) {
      case 5 -> one("{}", object(depth, arrays), object(depth, arrays));
      case 6, 7 -> "[" + list(() -> value(depth - 1, true), 0, 3) + "]";
      case 8 -> "[" + list(() -> object(depth, true), 1, 3) + "]";
      default -> scalar();
    };
  }

  private String object(int depth, boolean arrays) {
    String e = "e: " + value(depth - 1, arrays && !flat.contains("d.e"));
    String f = "f: " + scalar();
    return "{" + one(e + ", " + f, e + ", " + f, e, f) + "}";
  }

  /** A value for a field at the top of a document. */
  String valueOf(String field) {
    boolean arrays = !flat.contains(field);
    if (field.equals("d")) {
      return random.nextBoolean() ? object(2, arrays) : value(2, arrays);
    }
    return value(1, arrays);
  }

  String list(Supplier<String> each, int min, int max) {
    return Stream.generate(each)
        .limit(random.nextInt(min, max + 1))
        .collect(Collectors.joining(", "));
  }

  String document(int id) {
    StringBuilder document = new StringBuilder("{_id: " + id);
    for (String field : List.of("a", "b", "c", "d")) {
      if (random.nextInt(6) > 0) {
        document.append(", ").append(field).append(": ").append(valueOf(field));
      }
    }
    return document.append("}").toString();
  }

  String path() {
    return PATHS.get(random.nextInt(PATHS.size()));
  }

  /** A condition that partial indexes have, and queries often too. */
  private String common() {
    return one(
        "a: {$gt: 0}",
        "a: {$gte: 2}",
        "a: {$exists: true}",
        "b: {$in: [0, 1, 'x']}",
        "b: 1",
        "b: 'x'",
        "c: {$type: 'number'}",
        "c: null",
        "'d.e': {$exists: true}",
        "'d.e': {$lt: 3}",
        "$or: [{a: {$lt: 2}}, {b: 1}]",
        "$or: [{a: 1}, {a: 2}]");
  }

  private String condition() {
    String name = "'" + path() + "': ";
    return switch (random.nextInt(32)) {
      case 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11 -> name + "{" + operators() + "}";
      case 12, 13 -> name + "{$elemMatch: {" + operators() + "}}";
      case 14 -> "d: {$elemMatch: {e: " + scalar() + ", f: {" + operators() + "}}}";
      case 15, 16 -> "d: {$elemMatch: {$and: [" + list(this::ofElement, 1, 2) + "]}}";
      case 17 -> name + value(1, true);
      case 18, 19, 20 -> common();
      case 21, 22, 23 -> "$expr: " + expression(2);
      case 24 ->
          "_id: {$in: ["
              + list(() -> "" + random.nextInt(90), 1, random.nextBoolean() ? 3 : 90)
              + "]}";
      case 25 -> "$and: [" + list(() -> "{" + name + scalar() + "}", 2, 3) + "]";
      case 26 -> "$or: [" + list(() -> "{" + name + "{" + operators() + "}}", 1, 3) + "]";
      default -> name + scalar();
    };
  }

  private String operators() {
    return switch (random.nextInt(14)) {
      case 0, 1 -> one("$gt", "$gte", "$lt", "$lte") + ": " + scalar();
      case 2, 3 -> "$gte: " + random.nextInt(3) + ", $lt: " + random.nextInt(2, 6);
      case 4, 5 -> one("$in", "$in", "$nin") + ": [" + list(this::scalar, 0, 4) + "]";
      case 6 -> "$in: [" + list(() -> "" + random.nextInt(-20, 40) / 8.0, 2, 30) + "]";
      case 7, 8 -> "$ne: " + one("null", scalar(), value(1, true));
      case 9 -> "$exists: " + one("true", "true", "false");
      case 10 -> "$not: {" + operators() + "}";
      case 11 ->
          "$type: '" + one("string", "number", "int", "double", "object", "array", "null") + "'";
      case 12 -> one("$regex: '^x'", "$regex: 'y'", "$mod: [2, 1]");
      default -> "$eq: " + scalar();
    };
  }

  private String ofElement() {
    return random.nextInt(3) == 0
        ? "{" + one("$or", "$or", "$nor") + ": [" + list(this::ofElement, 1, 2) + "]}"
        : "{" + one("e", "f") + ": {" + operators() + "}}";
  }

  /** An expression that fails for no document. */
  private String expression(int depth) {
    return switch (random.nextInt(depth == 0 ? 4 : 9)) {
      case 0 -> comparison(one("'$$REMOVE'", "null", "'$" + path() + "'"));
      case 4, 5, 6 ->
          "{" + one("$and", "$or") + ": [" + list(() -> expression(depth - 1), 0, 3) + "]}";
      case 7 -> "{$not: [" + expression(depth - 1) + "]}";
      default -> comparison("{$literal: " + value(1, true) + "}");
    };
  }

  /** An expression that compares a field with the operand. */
  String comparison(String operand) {
    String field = "'$" + path() + "'";
    String operator = one("$eq", "$eq", "$eq", "$ne", "$lt", "$lte", "$gt", "$gte", "$in");
    if (operator.equals("$in")) {
      return "{$in: [" + field + ", [" + operand + ", " + scalar() + "]]}";
    }
    return "{" + operator + ": [" + one(field + ", " + operand, operand + ", " + field) + "]}";
  }

  String filter(int depth) {
    Supplier<String> part =
        () ->
            depth > 0 && random.nextInt(4) == 0
                ? "{"
                    + one("$or", "$or", "$or", "$nor")
                    + ": ["
                    + list(() -> filter(depth - 1), 1, 3)
                    + "]}"
                : "{" + condition() + "}";
    return "{$and: [" + list(part, 1, random.nextInt(1, 4)) + "]}";
  }

  /** The paths of one of the indexes so far. */
  List<String> indexedPaths() {
    return indexed.get(random.nextInt(indexed.size()));
  }

  /** A filter with conditions on most of these paths, and often a list for the first. */
  String filterOn(List<String> paths) {
    StringJoiner conditions = new StringJoiner(", ", "{", "}");
    for (String path : paths) {
      boolean listed = path.equals(paths.getFirst()) && random.nextBoolean();
      String tests = listed ? "$in: [" + list(this::scalar, 2, 4) + "]" : operators();
      if (random.nextInt(4) > 0) {
        conditions.add("'" + path + "': {" + tests + "}");
      }
    }
    return conditions.toString();
  }

  /** Paths of which none is below another. */
  List<String> paths(int max) {
    List<String> paths = new ArrayList<>();
    for (int i = random.nextInt(max) + 1; i > 0; i--) {
      FieldPath next = FieldPath.of(path());
      if (paths.stream().noneMatch(other -> FieldPath.of(other).overlaps(next))) {
        paths.add(next.text());
      }
    }
    return paths;
  }

  /** The fields of a pattern, each with one of these values. */
  String fields(List<String> paths, String... values) {
    return paths.stream()
        .map(path -> "'" + path + "': " + one(values))
        .collect(Collectors.joining(", "));
  }

  String sort() {
    return "{" + fields(paths(2), "1", "1", "-1") + "}";
  }

  /** The fields of an index specification, without a name. */
  String index() {
    String partial = "partialFilterExpression: {" + common() + "}";
    List<String> paths = paths(3);
    indexed.add(paths);
    String key = fields(paths, "1", "1", "-1");
    return switch (random.nextInt(10)) {
      case 0 -> wildcard() + one("", "", ", " + partial);
      case 1 -> wildcard();
      case 2 -> "key: {" + hashed(paths) + "}" + one("", ", sparse: true", ", " + partial);
      case 3 -> "key: {" + key + "}, sparse: true";
      case 4, 5 -> "key: {" + key + "}, " + partial;
      case 6 -> "key: {" + key + "}, collation: " + IGNORING_CASE;
      default -> "key: {" + key + "}";
    };
  }

  private String hashed(List<String> paths) {
    String hashed = paths.get(random.nextInt(paths.size()));
    return paths.stream()
        .map(path -> "'" + path + "': " + (path.equals(hashed) ? "'hashed'" : one("1", "-1")))
        .collect(Collectors.joining(", "));
  }

  private String wildcard() {
    return one(
        "key: {'$**': 1}",
        "key: {'d.$**': -1}",
        "key: {'$**': 1}, wildcardProjection: {a: 1, 'd.e': 1}",
        "key: {'$**': 1}, wildcardProjection: {b: 0, d: {e: 0}, _id: 1}",
        "key: {a: 1, 'd.$**': 1}",
        "key: {a: -1, '$**': 1, b: 1}, wildcardProjection: {a: 0, b: 0}",
        "key: {'$**': 1, a: 1}, wildcardProjection: {b: 1, d: 1}");
  }
}
