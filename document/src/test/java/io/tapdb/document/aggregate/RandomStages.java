// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Random pipelines of the stages that the optimizer moves, and documents that tell them apart. */
final class RandomStages {
  private static final String[] PATHS = {
    "a", "a", "b", "x", "x", "a.b", "x.b", "_id", "_id.b", "j", "j.a", "j.a.b", "j.b", "a.0", "a.c"
  };
  private static final String[] VALUES = {
    "0",
    "1",
    "1",
    "1.0",
    "2",
    "null",
    "'s'",
    "'S'",
    "[]",
    "[0, 1]",
    "[[1]]",
    "[null]",
    "{b: 1}",
    "{b: [0, 2]}",
    "[{b: 1}, 2]",
    "[{b: 2}, {}]",
    "[{b: [1]}, {b: 1, c: 1}]",
    "[[{b: 1}]]"
  };
  private static final String[] TESTS = {
    "%s",
    "%s",
    "1",
    "{$gte: %s}",
    "{$lt: %s}",
    "{$ne: %s}",
    "{$in: [%s, 1]}",
    "{$nin: [%s]}",
    "{$exists: true}",
    "{$exists: false}",
    "{$type: 'int'}",
    "{$type: 'array'}",
    "{$size: 1}",
    "{$regex: '^s'}",
    "{$all: [%s]}",
    "{$elemMatch: {b: %s}}",
    "{$elemMatch: {$gte: %s}}",
    "{$not: {$gt: %s}}",
    "{$mod: [2, 1]}"
  };

  private final RandomGenerator random;

  /** Of two sorts the first may be dropped, which changes the order of ties. */
  private boolean sorted;

  RandomStages(RandomGenerator random) {
    this.random = random;
  }

  private String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  Collation collation() {
    return random.nextBoolean()
        ? Collation.SIMPLE
        : Collation.of(Value.of(Json.parse("{locale: 'en', strength: 2}")));
  }

  String documents() {
    List<String> documents = new ArrayList<>();
    for (int id = 0; id < 12; id++) {
      String a = random.nextInt(5) == 0 ? "" : ", a: " + one(VALUES);
      documents.add("{_id: %d%s, %s: %s}".formatted(id, a, one("b", "b", "x"), one(VALUES)));
    }
    return documents.toString();
  }

  /** Few, since a longer pipeline seldom leaves a row. */
  List<String> stages() {
    List<String> stages = new ArrayList<>();
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      if (random.nextInt(5) == 0) {
        String as = one("j", "j", "j", "a.b", "a");
        stages.addAll(List.of(lookup(as), unwind(as)));
      } else {
        stages.add(stage());
      }
      if (random.nextBoolean()) {
        stages.add("{$match: " + filter(2) + "}");
      }
    }
    return stages;
  }

  private String filter(int depth) {
    return switch (random.nextInt(depth == 0 ? 4 : 6)) {
      case 0, 1, 2 -> "{'%s': %s}".formatted(one(PATHS), one(TESTS).replace("%s", one(VALUES)));
      case 3 -> "{$expr: " + expression(depth) + "}";
      default ->
          "{%s: [%s, %s]}"
              .formatted(one("$or", "$nor", "$and"), filter(depth - 1), filter(depth - 1));
    };
  }

  private String expression(int depth) {
    String path = "'$" + one(PATHS) + "'";
    return switch (random.nextInt(depth == 0 ? 4 : 7)) {
      case 0, 1 -> "{%s: [%s, %s]}".formatted(one("$eq", "$ne", "$gte", "$lt"), path, one(VALUES));
      case 2 -> "{$in: [%s, [1, %s]]}".formatted(path, one(VALUES));
      case 3 -> one(path, "{$eq: [{$type: " + path + "}, 'int']}", "{$lt: [" + path + ", '$b']}");
      case 4 -> "{$and: [{$isArray: [%s]}, {$size: [%s]}]}".formatted(path, path);
      default ->
          "{%s: [%s, %s]}"
              .formatted(one("$and", "$and", "$or"), expression(depth - 1), expression(depth - 1));
    };
  }

  private String stage() {
    String path = one(PATHS);
    String field = one("a", "a", "b", "x");
    String copied = "'$" + one(path, field, "a.b", "$ROOT.a") + "'";
    return switch (random.nextInt(15)) {
      case 0 ->
          "{$project: {'%s': 1, x: %s}}"
              .formatted(one("a", "a.b", "b"), one(copied, "{b: " + copied + "}"));
      case 1, 2 -> "{$set: {'%s': %s}}".formatted(one(field, field, "a.c", "x.b"), copied);
      case 3 -> "{$unset: '" + path + "'}";
      case 4, 5 -> sort(path);
      case 6, 7 -> "{%s: %d}".formatted(one("$limit", "$limit", "$skip"), random.nextInt(1, 7));
      case 8, 9 ->
          "{$group: {_id: %s, b: {$sum: 1}}}"
              .formatted(one(copied, "{b: " + copied + "}", "{b: " + copied + ", c: '$b'}"));
      case 10 -> lookup(one("j", "j", "a.b"));
      case 11 -> unwind(one("j", "a", "a.b"));
      case 12 ->
          "{$unionWith: {coll: 'o', pipeline: [%s]}}"
              .formatted(one("", "{$limit: 5}", "{$set: {a: '$b'}}", "{$unionWith: 'o'}"));
      case 13 ->
          "{$redact: {$cond: [{$eq: ['$b', %s]}, '$$PRUNE', '$$DESCEND']}}"
              .formatted(one("1", "2"));
      default ->
          one(
              "{$replaceWith: {a: " + copied + ", b: '$a'}}",
              "{$graphLookup: {from: 'o', startWith: '$a', connectFromField: 'b', connectToField: '_id', as: 'j'}}");
    };
  }

  private String sort(String path) {
    boolean first = !sorted;
    sorted = true;
    return first ? "{$sort: {'%s': %s}}".formatted(path, one("1", "-1")) : "{$limit: 5}";
  }

  private String lookup(String as) {
    String form =
        one(
            "localField: '" + one("a", "b") + "', foreignField: 'a'",
            "localField: 'a', foreignField: 'b', pipeline: [{$limit: 2}]",
            "pipeline: [{$skip: 8}]",
            "let: {v: '$b'}, pipeline: [{$limit: 3}, {$set: {b: '$$v'}}]",
            "let: {v: '$a'}, pipeline: [{$match: {$expr: {$eq: ['$a', '$$v']}}}]");
    return "{$lookup: {from: 'o', %s, as: '%s'}}".formatted(form, as);
  }

  private String unwind(String path) {
    return "{$unwind: {path: '$%s'%s}}"
        .formatted(path, one("", ", preserveNullAndEmptyArrays: true", ", includeArrayIndex: 'b'"));
  }
}
