// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bson.BsonDocument;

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
      return List.of();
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
    setEngine("trySbeRestricted");
    return others.stream()
        .map(other -> new Replies(replies.script(), other, replies.tapdb()))
        .toList();
  }

  /** Whether MongoDB has TapDB's error too once a part of the command is taken away. */
  private boolean confirmError(Replies replies) {
    int expected = Answers.code(replies.mongod());
    int code = Answers.code(replies.tapdb());
    if (code == 0 || expected == code) {
      return false;
    }
    String message = Answers.message(replies.tapdb());
    List<BsonDocument> least =
        Shrinker.shrink(
            List.of(replies.command()),
            MAX_PARTS,
            part -> Answers.message(tapdb.rehearse(part.getFirst())).equals(message));
    return !least.contains(replies.command())
        && Answers.code(mongod.rehearse(least.getFirst())) == code;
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
