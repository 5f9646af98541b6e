// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/**
 * The work of one request, as a profiler has recorded it.
 *
 * @param planning what trials and abandoned plans have examined; MongoDB does not tell
 */
record Cost(long keys, long documents, boolean sorts, String plan, long planning) {
  private static final int FACTOR = 2;
  private static final int SLACK = 100;

  /** For a smaller gain the planner does not give up a running plan. */
  private static final double NOTICED = 1.25;

  private static final Pattern STAGE = Pattern.compile("\\b[A-Z][A-Z_]+\\b");

  /** The rounds of a trial add up to this many times the work of the winner, for each plan. */
  private static final int ROUNDS = 8;

  Cost(long keys, long documents, boolean sorts, String plan) {
    this(keys, documents, sorts, plan, 0);
  }

  static Cost of(BsonDocument record) {
    return new Cost(
        record.getNumber("keysExamined", new BsonInt32(0)).longValue(),
        record.getNumber("docsExamined", new BsonInt32(0)).longValue(),
        record.getBoolean("hasSortStage", BsonBoolean.FALSE).getValue(),
        record.getString("planSummary", new BsonString("")).getValue(),
        record.getNumber("planningExamined", new BsonInt32(0)).longValue());
  }

  /** In which way it is too much beside MongoDB's cost, if it is. */
  Optional<String> excessOver(Cost mongod) {
    // to read some documents in the place of many more keys is no excess
    if (documents > FACTOR * mongod.documents + SLACK && examined() > NOTICED * mongod.examined()) {
      return Optional.of("documents");
    }
    if (examined() > FACTOR * mongod.examined() + SLACK) {
      return Optional.of("keys");
    }
    // nor is a sort of keys that spares the documents, which cost more
    boolean spares = examined() + documents <= mongod.examined() + mongod.documents;
    return sorts && !mongod.sorts && examined() > mongod.examined() + SLACK && !spares
        ? Optional.of("sort")
        : Optional.empty();
  }

  /**
   * Whether a run that has begun with a trial has taken too much in all.
   *
   * @param plans about how many compete
   */
  boolean triesTooMuchBeside(Cost mongod, int plans) {
    long allowed = Math.max(examined(), FACTOR * mongod.examined() + SLACK);
    return planning + examined() > (long) ROUNDS * plans * allowed;
  }

  /** Whether planning adds more than it may from the tenth run of a shape on. */
  boolean plansTooMuch() {
    return planning > examined() / 10 + 10;
  }

  /** The same with its planning as further keys. */
  Cost withPlanning() {
    return new Cost(keys + planning, documents, sorts, plan);
  }

  long examined() {
    return keys + documents;
  }

  /** The plan without its indexes. */
  String stages() {
    return STAGE
        .matcher(plan)
        .results()
        .map(MatchResult::group)
        .distinct()
        .collect(Collectors.joining("+"));
  }

  /** Each scan of the plan, spelt alike for both servers. */
  List<String> scans() {
    return parts().map(scan -> scan.replaceAll("[ \"]", "")).toList();
  }

  /** Each scan of the plan, as its server spells it. */
  Stream<String> parts() {
    return Stream.of(plan.split(", (?=[A-Z])", -1));
  }

  @Override
  public String toString() {
    String scans = parts().distinct().collect(Collectors.joining(", "));
    return keys
        + " keys, "
        + documents
        + " documents, "
        + planning
        + " in planning, "
        + (sorts ? "sort, " : "")
        + scans;
  }
}
