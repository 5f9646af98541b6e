// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bson.BsonDocument;

/** Plays scripts on both servers in step, and finds the replies that differ. */
final class Comparison {
  private final Player mongod;
  private final Player tapdb;
  private final SecondOpinions opinions;

  /** The commands that have led to the state of both servers, or null if that is unknown. */
  private List<BsonDocument> effects;

  Comparison(Player mongod, Player tapdb) {
    this.mongod = mongod;
    this.tapdb = tapdb;
    opinions = new SecondOpinions(mongod, tapdb);
  }

  /**
   * The differences that are not tolerated. The script ends early if the servers' data may differ.
   *
   * @param verdicts is told for each command how it was judged
   */
  List<Replies> differences(List<BsonDocument> script, Consumer<String> verdicts) {
    reset();
    List<Replies> differences = new ArrayList<>();
    for (BsonDocument command : script) {
      Replies replies = play(command);
      if (replies.agree()) {
        verdicts.accept(Answers.code(replies.mongod()) == 0 ? "same result" : "same error");
        continue;
      }
      Optional<String> tolerance = tolerance(replies);
      verdicts.accept(tolerance.orElse("different"));
      if (tolerance.isEmpty()) {
        differences.add(replies);
      }
      if (effects == null) {
        break;
      }
    }
    return differences;
  }

  /** The replies to the last command, if they differ in this way on the same data. */
  Optional<Replies> differenceAtEnd(List<BsonDocument> script, String kind) {
    List<BsonDocument> before = script.subList(0, script.size() - 1);
    if (!before.equals(effects)) {
      reset();
      if (!before.stream().allMatch(command -> play(command).leaveSameData())) {
        effects = null;
        return Optional.empty();
      }
    }
    return Optional.of(play(script.getLast()))
        .filter(
            replies ->
                replies.kind().equals(kind) && !replies.agree() && tolerance(replies).isEmpty());
  }

  private Optional<String> tolerance(Replies replies) {
    if (!replies.leaveSameData()) {
      effects = null;
    }
    Replies results = replies.resultsOnly();
    if (replies.differAround()) {
      Optional<String> ofAround = Tolerance.coveringAround(replies.aroundOnly());
      if (ofAround.isEmpty() || results.agree()) {
        return ofAround;
      }
    }
    return Tolerance.covering(results).or(() -> opinions.covering(results));
  }

  private void reset() {
    mongod.reset();
    tapdb.reset();
    effects = List.of();
  }

  private Replies play(BsonDocument command) {
    List<BsonDocument> script = Stream.concat(effects.stream(), Stream.of(command)).toList();
    if (!Requests.onlyReads(command)) {
      effects = script;
    }
    return new Replies(script, mongod.play(command), tapdb.play(command));
  }
}
