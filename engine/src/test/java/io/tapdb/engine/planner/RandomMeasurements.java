// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Random measurements and requests about them. The time is {@code t}, and {@code d} has few values,
 * of which some are equal without having the same bytes.
 */
final class RandomMeasurements {
  private static final long STEP_MILLIS = 600_000;

  private final RandomGenerator random;
  private final RandomRequests requests;
  private final List<String> metas = new ArrayList<>();

  /** Whether no two measurements have the same time, so that an order by time has no ties. */
  private final boolean uniqueTimes;

  private int ids;

  RandomMeasurements(RandomGenerator random, RandomRequests requests) {
    this.random = random;
    this.requests = requests;
    this.uniqueTimes = random.nextBoolean();
    for (int i = random.nextInt(1, random.nextBoolean() ? 5 : 40); i > 0; i--) {
      metas.add(
          random.nextInt(3) == 0
              ? one("1", "1.0", "'x'", "'X'", "null", "{e: 1}", "{e: 1.0}")
              : requests.valueOf("d"));
    }
  }

  private String one(String... choices) {
    return requests.one(choices);
  }

  private String meta() {
    return metas.get(random.nextInt(metas.size()));
  }

  private String time(int offset) {
    return "{$date: " + (random.nextInt(-20, 20) * STEP_MILLIS + offset) + "}";
  }

  String measurement() {
    String meta = meta();
    return "{_id: "
        + ++ids
        + ", t: "
        + time(uniqueTimes ? ids : 0)
        + (meta.equals("null") && random.nextBoolean() ? "" : ", d: " + meta)
        + one("", ", a: " + requests.valueOf("a"))
        + ", b: "
        + requests.scalar()
        + (random.nextInt(5) == 0 ? "" : ", c: " + random.nextInt(50) + one("", ".25"))
        + "}";
  }

  /** An update, as a document or a pipeline. */
  String change() {
    return one(
        "{$set: {d: " + meta() + "}, $inc: {c: 1}}",
        "{$set: {a: " + requests.valueOf("a") + "}}",
        "{$unset: {" + one("d", "b", "c") + ": 1}}",
        "[{$set: {t: {$add: ['$t', " + random.nextInt(-9, 9) * STEP_MILLIS + "]}}}]");
  }

  String filter() {
    return random.nextInt(4) == 0 ? "{}" : conditions();
  }

  String conditions() {
    return "{$and: [" + requests.list(this::condition, 1, 2) + "]}";
  }

  private String condition() {
    String operator = one("$gt", "$gte", "$lt", "$lte", "$eq", "$ne");
    return switch (random.nextInt(12)) {
      case 0, 1 -> "{t: {" + operator + ": " + time(0) + "}}";
      case 2 -> "{t: {$gte: " + time(0) + ", $lt: " + time(0) + "}}";
      case 3 -> "{d: {" + one("$eq", operator) + ": " + meta() + "}}";
      case 4 -> "{d: {$in: [" + requests.list(this::meta, 1, 4) + "]}}";
      case 5, 6 -> "{'" + one("d.e", "d.f") + "': {" + operator + ": " + requests.scalar() + "}}";
      case 7 -> "{$or: [" + condition() + ", " + condition() + "]}";
      case 8 -> "{$expr: {" + operator + ": [" + one("'$t', " + time(0), "'$d', " + meta()) + "]}}";
      case 9 ->
          one(
              "{d: {$type: 'double'}}",
              "{d: {$exists: false}}",
              "{d: {$regex: '^x'}}",
              "{t: {" + operator + ": " + requests.scalar() + "}}",
              "{_id: {" + operator + ": " + random.nextInt(ids + 1) + "}}");
      default -> requests.filter(1);
    };
  }

  String sort() {
    return pattern(one("t", "t", "d", "d t", "d t", "t d", "d.e t", "d t c", "c"));
  }

  /** An order without ties. */
  String strictSort() {
    return pattern(one("t", "d t") + (uniqueTimes ? "" : " _id"));
  }

  private String pattern(String paths) {
    return "{" + requests.fields(List.of(paths.split(" ")), "1", "-1") + "}";
  }

  String index() {
    return "key: " + pattern(one("t", "d", "d t", "d.e t", "c", "a t"));
  }

  /**
   * Stages whose results are defined, except for their order and which of equal values they show.
   */
  String stages() {
    String order = pattern(one("t", "d t", "d.e t"));
    String picked = uniqueTimes ? one("'$_id'", "'$$ROOT'") : "'$t'";
    String group = "{$group: {_id: " + key() + ", ";
    String sorted = "{$sort: " + order + "}, " + group;
    String partition = one("d", "d.e");
    return switch (random.nextInt(9)) {
      case 0, 1 ->
          group
              + "n: {$sum: 1}, v: {$avg: '$c'}, w: {$max: "
              + one("'$b'", "'$a'", "'$d.e'")
              + "}}}";
      case 2 -> sorted + "v: {" + one("$first", "$last") + ": " + picked + "}}}";
      case 3 ->
          sorted
              + "v: {$first: "
              + picked
              + "}, w: {"
              + one("$last", "$push", "$max")
              + ": '$t'}}}";
      case 4 ->
          group
              + "v: {"
              + one("$top", "$bottom")
              + ": {sortBy: "
              + order
              + ", output: "
              + picked
              + "}}}}";
      case 5 -> group + "v: {" + one("$min", "$max") + ": '$t'}}}";
      case 6 ->
          "{$setWindowFields: {partitionBy: '$"
              + partition
              + "', sortBy: "
              + pattern("t")
              + ", output: {r: {$rank: {}}}}}"
              + one("", ", {$project: {r: 1}}");
      case 7 ->
          "{$fill: {partitionByFields: ['"
              + partition
              + "'], sortBy: "
              + strictSort()
              + ", output: {c: {method: 'locf'}}}}";
      default ->
          one(
              "{$count: 'n'}",
              "{$sample: {size: 9999}}",
              "{$densify: {field: 't', range: {step: 1, unit: 'hour', bounds: 'full'}}}",
              "{$sort: {_id: 1}}, {$limit: 6}, {$lookup: {from: 'c', as: 'j', localField: 'X', foreignField: 'X', pipeline: [{$count: 'n'}]}}"
                  .replace("X", one("d", "d.e", "t", "_id")));
    };
  }

  private String key() {
    String bin =
        one(
            "{$dateTrunc: {date: '$t', unit: 'hour'}}",
            "{$dateTrunc: {date: '$t', unit: 'minute', binSize: 25}}",
            "{$dateTrunc: {date: '$t', unit: 'day', timezone: '+01:30'}}",
            "{$hour: '$t'}",
            "'$t'",
            "'$b'");
    return one(
        "'$d'",
        "'$d'",
        "'$d.e'",
        "null",
        "{d: '$d'}",
        "{d: '$d', e: '$d.e'}",
        "{e: '$d.e', f: '$d.f'}",
        "{$type: '$d'}",
        bin,
        "{d: '$d', t: " + bin + "}",
        "{e: '$d.e', t: " + bin + "}");
  }
}
