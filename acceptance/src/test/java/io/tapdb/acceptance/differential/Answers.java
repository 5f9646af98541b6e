// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBinarySubType;
import org.bson.BsonDocument;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonNumber;
import org.bson.BsonString;
import org.bson.BsonValue;

/** Reduces a reply to what two servers must agree on: values, types, codes and labels. */
final class Answers {
  /** Holds the documents of all batches of a cursor. */
  static final String RESULTS = "results";

  /** Holds the documents of the collection after a write. */
  static final String STORED = "stored";

  /** Holds what {@link Surroundings} has observed. */
  static final String AROUND = "around";

  /** The name that scripts give to an array without a defined order, as from {@code $addToSet}. */
  private static final String BAG = "bag";

  private static final Set<String> OF_THE_SERVER =
      Set.of("$clusterTime", "operationTime", "electionId", "opTime", "bytesFreed", "ok");
  private static final Set<String> OF_AN_ERROR =
      Set.of("code", "errorLabels", "index", "errInfo", STORED, AROUND);
  private static final BsonString TIME_SERIES = new BsonString("s");
  private static final Duration RECENT = Duration.ofDays(1);

  private Answers() {}

  /** Two replies agree if their answers have the same {@link Values#text}. */
  static BsonDocument of(BsonDocument command, BsonDocument reply) {
    BsonDocument answer = Values.rewritten(reply, Answers::comparable).asDocument();
    answer.keySet().removeAll(OF_THE_SERVER);
    if (command.get(command.getFirstKey()).equals(TIME_SERIES)) {
      Stream.of(RESULTS, STORED)
          .forEach(part -> answer.computeIfPresent(part, (name, rows) -> inAnyFieldOrder(rows)));
    }
    answer.computeIfPresent(STORED, (name, stored) -> Values.withSortedElements(stored));
    if (!Requests.definesOrder(command)) {
      answer.computeIfPresent(RESULTS, (name, results) -> Values.withSortedElements(results));
    }
    // which of 1 and 1.0 stands for both in distinct depends on the plan
    answer.computeIfPresent(
        "values", (name, values) -> Values.rewritten(values, Answers::withoutNumberType));
    return Values.withSortedFields(answer).asDocument();
  }

  /** The code of the command's error or of its first write error, or 0. */
  static int code(BsonDocument reply) {
    return error(reply).getNumber("code", new BsonInt32(0)).intValue();
  }

  static String message(BsonDocument reply) {
    return error(reply).getString("errmsg", new BsonString("")).getValue();
  }

  /** Of all its errors. */
  static Stream<String> messages(BsonDocument reply) {
    return reply.getArray("writeErrors", new BsonArray(List.of(reply))).stream()
        .map(error -> message(error.asDocument()));
  }

  /** Whether it answers the rule {@code EVALUATION} with null. */
  static boolean isNullValue(BsonDocument reply) {
    return BsonArray.parse("[{_id: 1, r: null}]").equals(reply.get(RESULTS));
  }

  static int modified(BsonDocument reply) {
    return reply.getNumber("nModified", new BsonInt32(0)).intValue();
  }

  /** MongoDB does not keep the order of a measurement's fields. */
  private static BsonValue inAnyFieldOrder(BsonValue rows) {
    return rows instanceof BsonArray all
        ? new BsonArray(all.stream().map(Values::withSortedFields).toList())
        : rows;
  }

  private static BsonDocument error(BsonDocument reply) {
    return reply.get("writeErrors") instanceof BsonArray errors
        ? errors.get(0).asDocument()
        : reply;
  }

  private static BsonValue comparable(BsonValue value) {
    if (!(value instanceof BsonDocument document)) {
      return isGenerated(value) ? new BsonString("some " + value.getBsonType()) : value;
    }
    if (document.containsKey("errmsg")) {
      document.keySet().retainAll(OF_AN_ERROR);
      return Values.withSortedFields(document);
    }
    document.computeIfPresent(BAG, (name, bag) -> Values.withSortedElements(bag));
    document.replace("_data", new BsonString("some token"));
    return document.containsKey("operationType") ? Values.withSortedFields(document) : document;
  }

  /** Scripts have no UUIDs and no times near the present. */
  private static boolean isGenerated(BsonValue value) {
    return switch (value.getBsonType()) {
      case OBJECT_ID -> isRecent(value.asObjectId().getValue().getTimestamp());
      case TIMESTAMP -> isRecent(value.asTimestamp().getTime());
      case DATE_TIME -> isRecent(value.asDateTime().getValue() / 1000);
      case BINARY -> BsonBinarySubType.isUuid(value.asBinary().getType());
      default -> false;
    };
  }

  private static boolean isRecent(long epochSecond) {
    return Math.abs(Instant.now().getEpochSecond() - epochSecond) < RECENT.toSeconds();
  }

  /** Adding zero turns -0.0 into 0.0. */
  static BsonValue withoutNumberType(BsonValue value) {
    return value instanceof BsonNumber number ? new BsonDouble(number.doubleValue() + 0.0) : value;
  }
}
