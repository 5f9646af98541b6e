// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** What the comparison has to know about a command. */
final class Requests {
  private static final Set<String> READS =
      Set.of("find", "aggregate", "count", "distinct", "listIndexes", "listCollections");
  private static final Set<String> WRITES = Set.of("insert", "update", "delete", "findAndModify");
  private static final Set<String> WITH_EFFECT = Set.of("$out", "$merge", "$changeStream");
  private static final Set<String> REORDERING =
      Set.of("$group", "$sortByCount", "$unionWith", "$setWindowFields", "$fill", "$densify");

  private Requests() {}

  /** Whether it can be repeated or left out without changing any other answer. */
  static boolean onlyReads(BsonDocument command) {
    return READS.contains(command.getFirstKey())
        && !command.containsKey("lsid")
        && stages(command).stream()
            .allMatch(stage -> Collections.disjoint(stage.keySet(), WITH_EFFECT));
  }

  static boolean writesDocuments(BsonDocument command) {
    return WRITES.contains(command.getFirstKey());
  }

  static boolean defines(BsonDocument command) {
    return command.getFirstKey().matches("(create|drop|collMod|rename).*");
  }

  static boolean writesResults(BsonDocument command) {
    return stages(command).stream()
        .anyMatch(stage -> stage.containsKey("$out") || stage.containsKey("$merge"));
  }

  /** Whether it is no list of statements, of which the last may change nothing. */
  static boolean hasOneStep(BsonDocument command) {
    return Stream.of("updates", "deletes", "ops")
            .noneMatch(list -> command.get(list) instanceof BsonArray all && all.size() > 1)
        && stages(command).stream().noneMatch(stage -> stage.containsKey("$merge"));
  }

  static boolean opensStream(BsonDocument command) {
    return stages(command).stream().anyMatch(stage -> stage.containsKey("$changeStream"));
  }

  /** Whether its results have one right order: they are events, or sorted without ties. */
  static boolean definesOrder(BsonDocument command) {
    if (command.containsKey("mapReduce")) {
      // its sort is that of the input
      return false;
    }
    boolean isDefined =
        command.containsKey("getMore") || opensStream(command) || breaksTies(command.get("sort"));
    for (BsonDocument stage : stages(command)) {
      if (stage.containsKey("$sort")) {
        isDefined = breaksTies(stage.get("$sort"));
      } else if (!Collections.disjoint(stage.keySet(), REORDERING)) {
        isDefined = false;
      }
    }
    return isDefined;
  }

  private static boolean breaksTies(BsonValue sort) {
    return sort instanceof BsonDocument keys && keys.containsKey("_id");
  }

  private static List<BsonDocument> stages(BsonDocument command) {
    return command.get("pipeline") instanceof BsonArray stages
        ? stages.stream().filter(BsonValue::isDocument).map(BsonValue::asDocument).toList()
        : List.of();
  }
}
