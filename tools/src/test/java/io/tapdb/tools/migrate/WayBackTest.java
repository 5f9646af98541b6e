// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.server.RunningServer;
import io.tapdb.testkit.Eventually;
import io.tapdb.tools.backup.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: a move can be ended at either side alone, and the old cluster keeps its data. */
@Tag("full")
class WayBackTest {
  private static final String IN = " --from OLD --to NEW";
  private static final String BACK = " --from NEW --to OLD";

  @AutoClose private RunningServer old;
  @AutoClose private RunningServer fresh;
  private CompletableFuture<Tool> running;

  @BeforeEach
  void follow(@TempDir Path directory) throws IOException {
    old = RunningServer.startSet(directory.resolve("old"));
    fresh = RunningServer.startSet(directory.resolve("new"));
    old.client().ok("{create: 'a', expireAfterSeconds: 7777}");
    old.client().ok("{insert: 'a', documents: [{_id: 1}]}");
    running = start("run" + IN);
    Eventually.until(() -> run("status" + IN).out().startsWith("following"));
  }

  private Tool run(String words) {
    String line =
        words
            .replace("OLD", "mongodb://127.0.0.1:" + old.port())
            .replace("NEW", "mongodb://127.0.0.1:" + fresh.port());
    return Tool.run((Object[]) ("migrate " + line).split(" ", -1));
  }

  private CompletableFuture<Tool> start(String words) {
    return CompletableFuture.supplyAsync(() -> run(words), work -> new Thread(work).start());
  }

  private static void expect(Tool tool, int code, String said) {
    assertThat(tool.code()).as("%s", tool).isEqualTo(code);
    assertThat(tool.out() + tool.err()).contains(said);
  }

  private static boolean expires(RunningServer server) {
    return server.client().ok("{listCollections: 1}").toString().contains("7777");
  }

  /** Without logins, the old cluster stores the way back only at the first write on the new. */
  private void finishWithReverse() {
    CompletableFuture<Tool> forward = running;
    running = start("finish --reverse" + IN);
    expect(forward.join(), 0, "finished");
    Eventually.until(() -> run("status" + BACK).code() == 0);
  }

  @Test
  void eitherSideEndsAMoveAlone() {
    expect(run("status --json" + IN), 0, "oplogSecondsLeft");
    old.client().run("admin", Json.parse("{setUserWriteBlockMode: 1, global: true}"));
    expect(run("abandon --at OLD"), 0, "takes writes");
    old.client().ok("{insert: 'a', documents: [{_id: 2}]}");
    expect(running.join(), 1, "abandon or takeover");
    expect(run("status" + IN), 1, "lost: ");
    expect(run("finish" + IN), 1, "abandon or takeover");

    expect(run("abandon --at NEW"), 0, "follows no more");
    assertThat(expires(fresh)).isFalse();
    expect(run("takeover --at NEW"), 0, "reach up to");
    assertThat(expires(fresh)).isTrue();
    expect(run("run --restart" + IN), 1, "the target has data");
  }

  @Test
  @Tag("release")
  void aMoveIsLostOnceTheOplogHasPassedIt() {
    expect(run("abandon --at OLD"), 0, "takes writes");
    expect(running.join(), 1, "tapdb: ");
    old.client().run("tapdb_migrate", Json.parse("{dropDatabase: 1}"));
    Doc replace =
        Json.parse(
            "{update: 'a', updates: [{q: {}, u: [{$set: {a: {$concat: [{$toString: {$rand: {}}}, '"
                + "x".repeat(8 << 20)
                + "']}}}]}]}");

    Eventually.until(() -> !old.client().ok(replace).isEmpty() && run("status" + IN).code() == 1);

    expect(run("status --json" + IN), 1, "no longer reaches back");
  }

  @Test
  void aWayBackThatWaitsDoesNotBeginAfterATakeover() {
    finishWithReverse();
    expect(run("takeover --at OLD"), 0, "Switch the applications");
    expect(running.join(), 1, "tapdb: ");
    expect(run("run" + BACK), 1, "tapdb: ");
    assertThat(expires(old)).isTrue();
  }

  @Test
  void theOldClusterKeepsItsDataUnlessTheyAreGivenUp() {
    finishWithReverse();
    fresh.client().ok("{insert: 'a', documents: [{_id: 2}]}");
    Eventually.until(() -> !expires(old));
    expect(run("run --restart" + BACK), 1, "would drop the data of the old cluster");
    expect(run("run --recopy test.a" + BACK), 1, "--drop-old-data");

    // as if it had been set up anew
    fresh.client().run("tapdb_migrate", Json.parse("{dropDatabase: 1}"));
    fresh.client().ok("{dropDatabase: 1}");
    expect(running.join(), 1, "the target keeps its data");
    expect(run("run --restart --drop-old-data" + BACK), 1, "the target keeps its data");
    expect(run("takeover --at OLD"), 0, "test.a: restored");
    assertThat(expires(old)).isTrue();
  }
}
