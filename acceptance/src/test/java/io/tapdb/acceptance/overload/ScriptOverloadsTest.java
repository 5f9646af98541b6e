// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import io.tapdb.harness.product.Product;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Goal: whatever scripts do, they get a clear error, and a small node goes on serving its other
 * clients. Method: a real node with {@code --memoryMB 768}, through the official driver.
 */
@Tag("release")
class ScriptOverloadsTest {
  private static final String ENDLESS = "for (;;);";
  private static final int AT_ONCE = 200;

  @TempDir private static Path directory;
  private static ServerSet set;
  private static MongoCollection<Document> items;

  @BeforeAll
  static void start() throws IOException {
    set =
        ServerSet.start(
            Product.TAPDB, directory.resolve("rs0"), 1, 768, "--oplogSize=64", "--javascript");
    items = set.client().getDatabase("test").getCollection("items");
    items.insertMany(IntStream.range(0, 500).mapToObj(id -> new Document("_id", id)).toList());
  }

  @AfterAll
  static void stop() {
    set.close();
  }

  @AfterEach
  void othersAreServed() {
    Eventually.until("the end of all scripts", () -> running().isEmpty());
    assertThat(items.find(Filters.where("this._id < 3")).into(new ArrayList<>())).hasSize(3);
  }

  private static Document admin(Document command) {
    return set.client().getDatabase("admin").runCommand(command);
  }

  private static List<Document> running() {
    return admin(Document.parse("{currentOp: 1, 'command.comment': 'script'}"))
        .getList("inprog", Document.class);
  }

  /** The code and message of its failure. */
  private static String failure(MongoClient client, String script, long maxMillis) {
    try {
      return String.valueOf(
          client
              .getDatabase("test")
              .getCollection("items")
              .find(Filters.where(script))
              .comment("script")
              .maxTime(maxMillis, TimeUnit.MILLISECONDS)
              .first());
    } catch (MongoException failed) {
      return failed.getCode() + ": " + failed.getMessage();
    }
  }

  private static CompletableFuture<String> begin(MongoClient client, String script) {
    return CompletableFuture.supplyAsync(
        () -> failure(client, script, 0), Thread.ofPlatform().daemon()::start);
  }

  private static void killAll() {
    running().forEach(each -> admin(new Document("killOp", 1).append("op", each.get("opid"))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " | ",
      quoteCharacter = '`',
      textBlock =
          """
          for (;;); | 300 | 50:
          /(a+)+b/.test('a'.repeat(60)) | 300 | 50:
          Array.prototype.includes.call({length: 2 ** 50}, 1) | 300 | 50:
          'x'.repeat(4e8) | 0 | out of memory
          var all = []; for (;;) all.push(new Float64Array(1e5).fill(1)) | 0 | out of memory
          (function f() { return f() + 1 })() | 0 | too much recursion
          """)
  void aScriptEndsWithAClearError(String script, long maxMillis, String expected) {
    assertThat(failure(set.client(), script, maxMillis)).contains(expected);
  }

  @Test
  void killOpEndsAScript() {
    CompletableFuture<String> result = begin(set.client(), ENDLESS);
    Eventually.until("the script", () -> !running().isEmpty());
    killAll();
    assertThat(result.join()).startsWith("11601:");
  }

  @Test
  void aClosedConnectionEndsAScript() {
    try (MongoClient impatient =
        MongoClients.create(set.uri() + "&socketTimeoutMS=500&retryReads=false")) {
      assertThat(failure(impatient, ENDLESS, 0)).contains("Timeout");
    }
    assertThat(Eventually.holdsWithin(Duration.ofSeconds(30), () -> running().isEmpty())).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {ENDLESS, "var all = []; for (;;) all.push(new Uint8Array(1e6))"})
  void manyAtOnceLeaveRoomForOthers(String script) {
    try (MongoClient crowd = MongoClients.create(set.uri() + "&maxPoolSize=" + AT_ONCE)) {
      List<CompletableFuture<String>> all =
          Stream.generate(() -> begin(crowd, script)).limit(AT_ONCE).toList();
      Eventually.until(
          "all have arrived",
          () ->
              all.stream().filter(CompletableFuture::isDone).count() + running().size() >= AT_ONCE);
      for (int i = 0; i < 50; i++) {
        items.updateOne(Filters.eq(1), Updates.inc("n", 1));
        assertThat(items.find(Filters.ne("n", -1)).batchSize(20).into(new ArrayList<>()))
            .hasSize(500);
      }
      Eventually.until(
          "the end of the last",
          () -> {
            killAll();
            return all.stream().allMatch(CompletableFuture::isDone);
          });
      assertThat(all)
          .map(CompletableFuture::join)
          .allMatch(text -> text.matches("(?s)146:.*|11601:.*"));
    }
  }

  @Test
  void manyShortScriptsAtOnceAllRun() {
    try (MongoClient crowd = MongoClients.create(set.uri() + "&maxPoolSize=" + AT_ONCE)) {
      List<CompletableFuture<String>> all =
          Stream.generate(() -> begin(crowd, "this._id == 7")).limit(AT_ONCE).toList();
      assertThat(all).map(CompletableFuture::join).containsOnly("Document{{_id=7}}");
    }
  }
}
