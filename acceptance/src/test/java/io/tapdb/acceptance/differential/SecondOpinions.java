// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** Asks again, to learn whether MongoDB itself has more than one answer to a command. */
final class SecondOpinions {
  private static final int MAX_PARTS = 300;

  private final Player mongod;
  private final Player tapdb;

  SecondOpinions(Player mongod, Player tapdb) {
    this.mongod = mongod;
    this.tapdb = tapdb;
  }

  /** The quote that covers a difference. */
  Optional<String> covering(Replies replies) {
    return coveringWhole(replies).or(() -> coveringCause(replies));
  }

  /** An operator around a tolerated difference hides it, so this asks for the inner part alone. */
  private Optional<String> coveringCause(Replies replies) {
    if (!Requests.onlyReads(replies.command())) {
      return Optional.empty();
    }
    List<BsonDocument> min =
        Shrinker.shrink(
            List.of(replies.command()),
            MAX_PARTS,
            part -> {
              Replies less = endingWith(replies, part.getFirst());
              return !less.agree() && less.kind().equals(replies.kind());
            });
    Replies cause = endingWith(replies, min.getFirst());
    return Tolerance.covering(cause).or(() -> coveringWhole(cause));
  }

  private Replies endingWith(Replies replies, BsonDocument read) {
    List<BsonDocument> script = new ArrayList<>(replies.script());
    script.set(script.size() - 1, read);
    return new Replies(script, mongod.play(read), tapdb.play(read)).resultsOnly();
  }

  private Optional<String> coveringWhole(Replies replies) {
    if (byOtherPlans(replies).stream()
        .anyMatch(other -> other.agree() || Tolerance.covering(other).isPresent())) {
      return Optional.of(Tolerance.OTHER_PLAN);
    }
    boolean bothFail = Answers.code(replies.mongod()) != 0;
    return (bothFail || Answers.isNullValue(replies.mongod())) && confirmError(replies)
        ? Optional.of(bothFail ? Tolerance.SEVERAL_MISTAKES : Tolerance.AFTER_NULL)
        : Optional.empty();
  }

  /** The replies to a read with MongoDB's classic engine, also without indexes or optimizer. */
  private List<Replies> byOtherPlans(Replies replies) {
    BsonDocument command = replies.command();
    if (!Requests.onlyReads(command)) {
      return withHiddenIndexes(replies);
    }
    List<BsonDocument> others = new ArrayList<>();
    setEngine("forceClassicEngine");
    others.add(mongod.play(command));
    if (Answers.code(replies.mongod()) == 0) {
      others.add(mongod.play(command.clone().append("hint", BsonDocument.parse("{$natural: 1}"))));
    }
    disableOptimizer("alwaysOn");
    others.add(mongod.play(command));
    disableOptimizer("off");
    if (Answers.code(replies.mongod()) == 0 && command.isArray("pipeline")) {
      others.add(mongod.play(withWholeDocuments(command)));
    }
    setEngine("trySbeRestricted");
    return others.stream()
        .map(other -> new Replies(replies.script(), other, replies.tapdb()).resultsOnly())
        .toList();
  }

  /**
   * The reply to a write that ends its script, if all is repeated with indexes that no plan uses.
   */
  private List<Replies> withHiddenIndexes(Replies replies) {
    if (replies.leaveSameData()
        || replies.script().stream().noneMatch(each -> each.isArray("indexes"))) {
      return List.of();
    }
    mongod.reset();
    BsonDocument last = replies.mongod();
    for (BsonDocument command : replies.script()) {
      BsonDocument hiding = command.clone();
      if (hiding.get("indexes") instanceof BsonArray indexes) {
        indexes.stream()
            .filter(BsonValue::isDocument)
            .forEach(index -> index.asDocument().put("hidden", BsonBoolean.TRUE));
      }
      last = mongod.play(hiding);
    }
    return List.of(new Replies(replies.script(), last, replies.tapdb()).resultsOnly());
  }

  /** Otherwise MongoDB may drop what later stages do not need before an earlier one has seen it. */
  private static BsonDocument withWholeDocuments(BsonDocument aggregation) {
    BsonArray stages = new BsonArray();
    for (BsonValue stage : aggregation.getArray("pipeline")) {
      stages.add(stage);
      stages.add(BsonDocument.parse("{$_internalInhibitOptimization: {}}"));
    }
    return aggregation.clone().append("pipeline", stages);
  }

  /** Whether one server has the error of the other too once a part of the command is taken away. */
  private boolean confirmError(Replies replies) {
    int expected = Answers.code(replies.mongod());
    int code = Answers.code(replies.tapdb());
    if (code == 0 || expected == code) {
      return false;
    }
    return sharesError(replies.command(), replies.tapdb(), tapdb, mongod)
        || (expected != 0
            && code != Tolerance.INTERNAL_ERROR
            && sharesError(replies.command(), replies.mongod(), mongod, tapdb));
  }

  private static boolean sharesError(
      BsonDocument command, BsonDocument error, Player failed, Player other) {
    String message = Answers.message(error);
    List<BsonDocument> min =
        Shrinker.shrink(
            List.of(command),
            MAX_PARTS,
            part -> Answers.message(failed.rehearse(part.getFirst())).equals(message));
    return !min.contains(command)
        && Answers.code(other.rehearse(min.getFirst())) == Answers.code(error);
  }

  private void setEngine(String engine) {
    mongod.require(
        "{setParameter: 1, internalQueryFrameworkControl: '" + engine + "', $db: 'admin'}");
  }

  private void disableOptimizer(String mode) {
    mongod.require(
        "{configureFailPoint: 'disablePipelineOptimization', mode: '" + mode + "', $db: 'admin'}");
  }
}
