// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonValue;

/** A request of a {@link Workload}, seen as the query in it. */
record Query(BsonDocument request) {
  private static final Pattern NOTABLE =
      Pattern.compile("\\$(lookup|unionWith|group|sample|redact)\\b|united");

  String command() {
    return request.getFirstKey();
  }

  /** The command, and the stages and views that are planned in ways of their own. */
  String kind() {
    return Stream.concat(
            Stream.of(command()),
            NOTABLE.matcher(Values.text(request)).results().map(MatchResult::group).distinct())
        .collect(Collectors.joining(" "));
  }

  /** The part of the request that has its filter and its options. */
  private static BsonDocument statement(BsonDocument request) {
    return request.get(request.getFirstKey() + "s") instanceof BsonArray statements
        ? statements.getFirst().asDocument()
        : request;
  }

  /** Stages that give the same documents, in the same order. */
  List<BsonDocument> stages() {
    if (request.get("pipeline") instanceof BsonArray pipeline) {
      return pipeline.stream().map(BsonValue::asDocument).toList();
    }
    BsonDocument statement = statement(request);
    List<BsonDocument> stages = new ArrayList<>();
    Stream.of("filter", "query", "q")
        .filter(statement::containsKey)
        .forEach(name -> stages.add(new BsonDocument("$match", statement.get(name))));
    Stream.of("sort", "skip", "limit")
        .filter(name -> request.containsKey(name) && !request.get(name).equals(new BsonDocument()))
        .forEach(name -> stages.add(new BsonDocument("$" + name, request.get(name))));
    if (writesOne()) {
      stages.add(new BsonDocument("$limit", new BsonInt32(1)));
    }
    return stages;
  }

  /** The first filter, before any other stage but a sort. */
  BsonDocument filter() {
    return stages().stream()
        .filter(stage -> !stage.containsKey("$sort"))
        .findFirst()
        .map(stage -> stage.getDocument("$match", null))
        .orElseGet(BsonDocument::new);
  }

  boolean writesOne() {
    return switch (command()) {
      case "findAndModify" -> true;
      case "update" -> !BsonBoolean.TRUE.equals(statement(request).get("multi"));
      case "delete" -> new BsonInt32(1).equals(statement(request).get("limit"));
      default -> false;
    };
  }

  boolean limitsUnsorted() {
    return stages().stream()
        .map(BsonDocument::getFirstKey)
        .takeWhile(name -> !name.equals("$sort"))
        .anyMatch("$limit"::equals);
  }

  /** Whether a limit ends it, and a sort before that leaves a large part of the documents tied. */
  boolean limitsAmongEquals() {
    for (BsonDocument stage : stages()) {
      if (stage.containsKey("$limit")) {
        return true;
      } else if (stage.get("$sort") instanceof BsonDocument sort
          && !Shop.FEW_VALUES.containsAll(sort.keySet())) {
        return false;
      }
    }
    return false;
  }

  /** Another command on the same collection, with the same collation. */
  BsonDocument as(String command, String filterName, BsonDocument filter) {
    BsonDocument other =
        new BsonDocument(command, request.get(command())).append(filterName, filter);
    if (statement(request).get("collation") instanceof BsonDocument collation) {
      other.put("collation", collation);
    }
    return other;
  }

  /** A read of all that it could have returned or changed. */
  BsonDocument unlimited() {
    if (writesOne()) {
      return as("find", "filter", filter());
    }
    BsonDocument all = request.clone();
    all.keySet().removeAll(Set.of("limit", "skip"));
    if (all.get("pipeline") instanceof BsonArray pipeline) {
      pipeline.removeIf(stage -> stage.asDocument().containsKey("$limit"));
    }
    return all;
  }

  /** The same with a scan of the collection. */
  BsonDocument scanning() {
    BsonDocument scan = request.clone();
    statement(scan).put("hint", new BsonDocument("$natural", new BsonInt32(1)));
    return scan;
  }
}
