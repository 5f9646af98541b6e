// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Random documents and reports on them, as JSON. Beside the mixed fields of {@link RandomRequests},
 * documents have some that keep one type for long stretches, as real ones do.
 */
final class RandomReports {
  private static final long DAY = 86_400_000;

  private final RandomGenerator random;
  private final RandomRequests requests;
  private final boolean isMessy;

  RandomReports(RandomGenerator random) {
    this.random = random;
    this.requests = new RandomRequests(random);
    this.isMessy = random.nextBoolean();
  }

  private String one(String... choices) {
    return requests.one(choices);
  }

  String document(int id) {
    StringBuilder document = new StringBuilder(requests.document(id).replaceFirst("}$", ""));
    for (String field : List.of("n", "x", "t", "s", "o", "items")) {
      if (!isMessy || random.nextInt(40) > 0) {
        document.append(", ").append(field).append(": ").append(valueOf(field, id));
      }
    }
    return document
        .append(random.nextInt(8) == 0 ? ", text: '" + "z".repeat(300) + "'}" : "}")
        .toString();
  }

  private String valueOf(String field, int id) {
    if (isMessy && random.nextInt(60) == 0) {
      return random.nextBoolean() ? requests.valueOf("d") : extreme();
    }
    return switch (field) {
      case "n" -> "" + (id / 50 + random.nextInt(-2, 9));
      case "x" ->
          isMessy && random.nextBoolean() ? "" + random.nextInt(9) : "" + random.nextDouble(-1, 99);
      // around a change of the clocks
      case "t" ->
          "{$date: " + (1_711_760_400_000L + id * DAY / 90 + random.nextLong(DAY / 9)) + "}";
      case "s" ->
          one("'ab'", "'AB'", "'abcdefgh'", "'abcdefgi'", "''", "'s" + random.nextInt(99) + "'");
      case "o" ->
          "{k: "
              + valueOf("s", id)
              + ", v: "
              + valueOf("n", id)
              + ", id: {$oid: '"
              + "%024x".formatted(random.nextInt(9))
              + "'}}";
      default -> "[" + requests.list(() -> valueOf("o", id), 0, 3) + "]";
    };
  }

  private String extreme() {
    return one(
        "2147483647",
        "-2147483648",
        "{$numberLong: '9223372036854775807'}",
        "{$numberLong: '9007199254740993'}",
        "{$numberLong: '3'}",
        "9007199254740992.0",
        "{$numberDouble: '-0.0'}",
        "{$numberDouble: 'Infinity'}",
        "{$numberDouble: 'NaN'}",
        "1e308",
        "{$numberDecimal: '3.0'}",
        "{$minKey: 1}",
        "{$timestamp: {t: 1, i: 1}}",
        "{$date: {$numberLong: '-9223372036854775808'}}");
  }

  /** Changes or removes a field. */
  String update() {
    String field = one("n", "x", "t", "s", "o", "items", "a", "other");
    return isMessy && random.nextInt(6) == 0
        ? "{$unset: {" + field + ": 1}}"
        : "{$set: {" + field + ": " + valueOf(field, random.nextInt(400)) + "}}";
  }

  String path() {
    return random.nextInt(5) == 0
        ? requests.path()
        : one("n", "x", "t", "s", "o", "o.k", "o.v", "o.id", "items", "items.v", "items.k", "_id");
  }

  String filter() {
    return switch (random.nextInt(7)) {
      case 0, 1 -> requests.filter(2);
      case 2 -> "{$expr: " + condition(2) + "}";
      case 3 ->
          "{" + one("$and", "$or", "$nor") + ": [" + comparison() + ", " + comparison() + "]}";
      default -> comparison();
    };
  }

  private String comparison() {
    String field = one("n", "n", "x", "t", "s");
    String operand = random.nextInt(8) == 0 ? extreme() : valueOf(field, random.nextInt(400));
    return "{'"
        + (field.equals("n") ? one("n", "o.v", "items.v") : field)
        + "': {"
        + one("$lt", "$lte", "$gt", "$gte", "$eq", "$ne")
        + ": "
        + operand
        + "}}";
  }

  private String number(int depth) {
    return switch (random.nextInt(depth == 0 ? 4 : 11)) {
      case 0, 1, 2 -> one("'$n'", "'$x'", "'$o.v'", "'$_id'");
      case 3 -> random.nextInt(3) == 0 ? extreme() : one("1", "2", "0.5");
      case 4, 5 ->
          "{"
              + one("$add", "$multiply")
              + ": ["
              + requests.list(() -> number(depth - 1), 0, 3)
              + "]}";
      case 6, 7 ->
          "{"
              + one("$subtract", "$subtract", "$divide", "$max")
              + ": ["
              + number(depth - 1)
              + ", "
              + number(depth - 1)
              + "]}";
      case 8 ->
          "{$cond: ["
              + condition(depth - 1)
              + ", "
              + number(depth - 1)
              + ", "
              + number(depth - 1)
              + "]}";
      case 9 -> "{" + one("$abs", "$floor", "$toDecimal") + ": " + number(depth - 1) + "}";
      default ->
          one(
              "{$subtract: ['$t', {$date: 5}]}",
              "{$sum: '$items.v'}",
              "{$ifNull: ['$n', '$x', 0]}");
    };
  }

  private String condition(int depth) {
    return switch (random.nextInt(depth == 0 ? 2 : 4)) {
      case 0 ->
          "{" + one("$lt", "$gte", "$eq", "$ne") + ": [" + number(depth) + ", " + number(0) + "]}";
      case 1 -> requests.comparison("'$" + path() + "'");
      case 2 -> "{$not: " + condition(depth - 1) + "}";
      default ->
          "{"
              + one("$and", "$or")
              + ": ["
              + condition(depth - 1)
              + ", "
              + expression(depth - 1)
              + "]}";
    };
  }

  private String expression(int depth) {
    String zone = one("", ", timezone: 'Europe/Berlin'", ", timezone: '+05:45'");
    return switch (random.nextInt(depth == 0 ? 3 : 11)) {
      case 0, 1 -> "'$" + path() + "'";
      case 2, 3 -> number(depth);
      case 4 -> "{" + one("$hour", "$dayOfWeek", "$month") + ": {date: '$t'" + zone + "}}";
      case 5 ->
          "{$dateTrunc: {date: '$t', unit: " + one("'day'", "'hour', binSize: 5") + zone + "}}";
      case 6 ->
          "{$dateToString: {date: '$t', format: '"
              + one("%d", "%m-%d %H", "%z", "%M", "%S")
              + "'"
              + zone
              + "}}";
      case 7 -> "{p: " + expression(depth - 1) + one("", ", q: " + expression(depth - 1)) + "}";
      case 8 ->
          one(
              "{$toUpper: '$s'}",
              "{$concat: ['$s', '$o.k']}",
              "['$n', '$s']",
              "{$let: {vars: {v: '$n'}, in: ['$$v', '$s']}}");
      case 9 ->
          "{$switch: {branches: [{case: "
              + condition(depth - 1)
              + ", then: "
              + expression(depth - 1)
              + "}]"
              + one("", ", default: 'no'", ", default: '$s'")
              + "}}";
      default -> condition(depth - 1);
    };
  }

  private String accumulator() {
    return switch (random.nextInt(8)) {
      case 0, 1, 2 -> "{" + one("$sum", "$avg", "$stdDevPop") + ": " + number(2) + "}";
      case 3 ->
          one(
              "{$count: {}}",
              "{$topN: {n: 2, sortBy: {x: 1}, output: '$s'}}",
              "{$lastN: {n: 2, input: '$o.v'}}",
              "{$mergeObjects: '$o'}");
      default ->
          "{"
              + one("$min", "$max", "$first", "$last", "$push", "$addToSet")
              + ": {$ifNull: ["
              + expression(1)
              + ", '$$REMOVE']}}";
    };
  }

  String sort() {
    return random.nextInt(5) == 0
        ? "{" + one("n: 1, a: 1, b: -1", "s: -1, 'o.v': 1, _id: 1") + "}"
        : "{'" + path() + "': " + one("1", "-1") + one("", ", c: 1") + "}";
  }

  private String passingStage() {
    return switch (random.nextInt(5)) {
      case 0 -> "{$match: " + filter() + "}";
      case 1 ->
          "{$unwind: {path: '$"
              + one("items", "items", "a")
              + "', preserveNullAndEmptyArrays: "
              + random.nextBoolean()
              + "}}";
      case 2 -> "{$set: {" + one("n", "s", "o", "unused") + ": " + expression(2) + "}}";
      case 3 ->
          "{$project: {n: 1, t: 1, 'o.v': 1, items: {k: 1}, x: " + "{$add: [" + number(1) + "]}}}";
      default -> "{$unset: " + one("'s'", "'o.k'", "['items.v', 'n']") + "}";
    };
  }

  String pipeline() {
    List<String> stages = new ArrayList<>();
    if (random.nextBoolean()) {
      stages.add("{$match: " + filter() + "}");
    }
    for (int more = random.nextInt(-2, 3); more > 0; more--) {
      stages.add(passingStage());
    }
    stages.add(
        switch (random.nextInt(8)) {
          case 0 -> "{$count: 'rows'}";
          case 1, 2 -> "{$sort: " + sort() + "}, {$limit: " + one("1", "5", "70") + "}";
          default ->
              "{$group: {_id: "
                  + one("null", expression(0), expression(2))
                  + ", f: "
                  + accumulator()
                  + ", g: "
                  + accumulator()
                  + "}}";
        });
    return stages.toString();
  }
}
