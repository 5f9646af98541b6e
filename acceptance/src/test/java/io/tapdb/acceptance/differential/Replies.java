// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bson.BsonDocument;
import org.bson.BsonNull;
import org.bson.BsonValue;

/** A script, and the replies of both servers to its last command. */
record Replies(List<BsonDocument> script, BsonDocument mongod, BsonDocument tapdb) {
  BsonDocument command() {
    return script.getLast();
  }

  boolean agree() {
    return text(mongod).equals(text(tapdb));
  }

  /** Whether they agree once every value in both is replaced. */
  boolean agreeWith(UnaryOperator<BsonValue> replacement) {
    return new Replies(script, rewritten(mongod, replacement), rewritten(tapdb, replacement))
        .agree();
  }

  private BsonDocument rewritten(BsonDocument reply, UnaryOperator<BsonValue> replacement) {
    return Values.rewritten(Answers.of(command(), reply), replacement).asDocument();
  }

  /** The same without what stands around the results. */
  Replies resultsOnly() {
    return new Replies(script, withoutAround(mongod), withoutAround(tapdb));
  }

  /** What stands around the results, without them. */
  Replies aroundOnly() {
    BsonDocument none = new BsonDocument();
    return new Replies(
        script, mongod.getDocument(Answers.AROUND, none), tapdb.getDocument(Answers.AROUND, none));
  }

  /** Whether a command that had the same effect on both servers has other surroundings. */
  boolean differAround() {
    return Answers.code(mongod) == Answers.code(tapdb) && !aroundOnly().agree() && leaveSameData();
  }

  private static BsonDocument withoutAround(BsonDocument reply) {
    BsonDocument rest = new BsonDocument();
    rest.putAll(reply);
    rest.remove(Answers.AROUND);
    return rest;
  }

  /** Whether the script can go on. */
  boolean leaveSameData() {
    return Requests.onlyReads(command())
        || (Answers.code(mongod) == Answers.code(tapdb)
            && Answers.modified(mongod) == Answers.modified(tapdb)
            && stored(mongod).equals(stored(tapdb)));
  }

  /**
   * MongoDB orders the fields of an upsert at random, which must not decide how far a script gets.
   */
  private String stored(BsonDocument reply) {
    BsonValue stored = Answers.of(command(), reply).get(Answers.STORED, BsonNull.VALUE);
    return Values.text(
        reply.containsKey("upserted")
            ? Values.rewritten(stored, Values::withSortedFields)
            : stored);
  }

  /** What shrinking keeps, and differences are grouped by. */
  String kind() {
    if (differAround()) {
      return command().getFirstKey() + ": around the result, " + aroundOnly().differingFields();
    }
    return command().getFirstKey() + ": MongoDB " + outcome(mongod) + ", TapDB " + outcome(tapdb);
  }

  private List<String> differingFields() {
    BsonDocument expected = Answers.of(command(), mongod);
    BsonDocument found = Answers.of(command(), tapdb);
    return expected.keySet().stream()
        .filter(name -> !expected.get(name).equals(found.get(name)))
        .toList();
  }

  private static String outcome(BsonDocument reply) {
    return Answers.code(reply) == 0 ? "ok" : "error " + Answers.code(reply);
  }

  private String text(BsonDocument reply) {
    return Values.text(Answers.of(command(), reply));
  }

  @Override
  public String toString() {
    return script.stream()
            .map(command -> "  " + Values.text(command) + "\n")
            .collect(Collectors.joining())
        + ("  MongoDB: " + text(mongod) + " " + Answers.message(mongod) + "\n")
        + ("  TapDB:   " + text(tapdb) + " " + Answers.message(tapdb) + "\n");
  }
}
