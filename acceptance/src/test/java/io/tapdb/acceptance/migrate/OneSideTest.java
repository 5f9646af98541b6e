// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoQueryException;
import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.product.Product;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: either side can end a move alone, a lost move says so, and the old cluster keeps its data.
 */
@Tag("release")
class OneSideTest {
  private static final int CAPPED_POSITION_LOST = 136;
  private static final String IN = " --from OLD --to NEW";
  private static final String BACK = " --from NEW --to OLD";

  @TempDir private Path directory;
  @AutoClose private Deployment old;
  @AutoClose private Deployment tapdb;
  @AutoClose private ToolProcess running;

  @BeforeEach
  void follow() throws IOException {
    old = new Deployment(Deployment.otherProduct(), directory.resolve("old"), false);
    tapdb = new Deployment(Product.TAPDB, directory.resolve("new"), false);
    old.startSet(1, "--oplogSize=16");
    tapdb.startSet(1);
    Expiring.create(old);
    running = start("run" + IN);
    Move.await(running, "the phase following", () -> running.hasSaid("following"));
  }

  @Test
  void eitherSideEndsAMove() throws IOException, InterruptedException {
    old.run("{setUserWriteBlockMode: 1, global: true, $db: 'admin'}");
    expect(start("abandon --at OLD"), 0, "takes writes");
    old.run("{insert: 'visits', documents: [{_id: 2}]}");
    expect(running, 1, "abandon or takeover");
    expect(start("status" + IN), 1, "lost: ");
    expect(start("finish" + IN), 1, "abandon or takeover");

    running = start("run --restart" + IN);
    Move.await(running, "the phase following", () -> running.hasSaid("following"));
    expect(start("abandon --at NEW"), 0, "follows no more");
    expect(running, 1, "abandon or takeover");
    assertThat(Expiring.ages(tapdb)).doesNotContainAnyElementsOf(Expiring.AGES);
    expect(start("takeover --at NEW"), 0, "reach up to");
    assertThat(Expiring.ages(tapdb)).isEqualTo(Expiring.AGES);
    expect(start("run --restart" + IN), 1, "the target has data");
  }

  @Test
  void aMoveIsLostOnceTheOplogHasPassedIt() throws IOException, InterruptedException {
    expect(start("status --json" + IN), 0, "oplogSecondsLeft");
    running.close();
    Document large = new Document("text", "x".repeat(8 << 20));
    old.client().getDatabase("shop").getCollection("large").insertOne(new Document(large));
    BsonTimestamp unread = old.run("{ping: 1}").getTimestamp("operationTime");

    Eventually.until(
        () -> {
          old.client().getDatabase("shop").getCollection("large").insertOne(new Document(large));
          old.run("{fsync: 1, $db: 'admin'}");
          return oldOplogBeginsAfter(unread);
        });

    expect(start("status" + IN), 1, "lost: the oplog");
  }

  @Test
  void aWayBackThatWaitsDoesNotBeginAfterATakeover() throws IOException, InterruptedException {
    finishWithReverse();
    expect(start("takeover --at OLD"), 0, "Switch the applications");
    expect(running, 1, "abandon or takeover");
    expect(start("run" + BACK), 1, "abandon or takeover");
    assertThat(Expiring.ages(old)).isEqualTo(Expiring.AGES);
  }

  @Test
  void theOldClusterKeepsItsDataUnlessTheyAreGivenUp() throws IOException, InterruptedException {
    finishWithReverse();
    tapdb.run("{insert: 'visits', documents: [{_id: 2}]}");
    Move.await(running, "the way back", () -> !Expiring.ages(old).equals(Expiring.AGES));
    running.close();
    expect(start("run --recopy shop.visits" + BACK), 1, "would drop the data of the old cluster");
    running = start("run --restart --drop-old-data" + BACK);
    Move.await(running, "the new copy", () -> running.hasSaid("following"));

    // as if it had been set up anew
    Stream.of(Move.STATE, "shop").forEach(name -> tapdb.client().getDatabase(name).drop());
    expect(running, 1, "the target keeps its data");
    expect(start("takeover --at OLD"), 0, "shop.visits: restored");
    assertThat(Expiring.ages(old)).isEqualTo(Expiring.AGES);
    assertThat(old.run("{count: 'visits'}").getNumber("n").intValue()).isEqualTo(2);
  }

  /** Also false if the oplog is truncated while its first entry is read. */
  private boolean oldOplogBeginsAfter(BsonTimestamp moment) {
    try {
      Document oldest =
          old.client().getDatabase("local").getCollection("oplog.rs").find().limit(1).first();
      return oldest.get("ts", BsonTimestamp.class).compareTo(moment) > 0;
    } catch (MongoQueryException failure) {
      if (failure.getCode() != CAPPED_POSITION_LOST) {
        throw failure;
      }
      return false;
    }
  }

  /** Without logins, the old cluster stores the way back only at the first write on the new. */
  private void finishWithReverse() throws IOException, InterruptedException {
    ToolProcess forward = running;
    running = start("finish --reverse" + IN);
    expect(forward, 0, "finished");
    Move.await(running, "the way back", () -> running.hasSaid("This login cannot write through"));
  }

  private ToolProcess start(String line) throws IOException {
    Map<String, String> uris = Map.of("OLD", old.uri(), "NEW", tapdb.uri());
    List<String> words = List.of(("migrate " + line).split(" ", -1));
    return ToolProcess.start(words.stream().map(word -> uris.getOrDefault(word, word)).toArray());
  }

  private static void expect(ToolProcess tool, int exitCode, String said)
      throws InterruptedException {
    try (tool) {
      Move.awaitExit(tool, exitCode);
      assertThat(String.join("\n", tool.lines())).contains(said);
    }
  }
}
