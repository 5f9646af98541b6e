// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.access;

import static io.tapdb.acceptance.access.SecuredNodes.NOBODY;
import static io.tapdb.acceptance.access.SecuredNodes.code;
import static io.tapdb.acceptance.access.SecuredNodes.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Delays;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: members prove themselves to each other, and applications notice nothing of it. Method: one
 * set of real processes, which begins without access control, goes through the checks in order.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class MemberChecksTest {
  private static final String OLD_KEY = "theOldKeyOfTheSet";
  private static final String NEW_KEY = "theNewKeyOfTheSet";
  private static final int SIZE = 3;

  @TempDir static Path directory;
  private static SecuredNodes set;

  @BeforeAll
  static void start() throws IOException {
    set = new SecuredNodes(directory);
    set.startSet(SIZE, List.of()).createUsers();
  }

  @AfterAll
  static void stop() {
    set.close();
  }

  /** Inserts with retries until it is closed; no insert may fail or get lost. */
  private static final class Writer implements AutoCloseable {
    private static final AtomicInteger COLLECTIONS = new AtomicInteger();

    private final MongoCollection<Document> orders;
    private final AtomicInteger written = new AtomicInteger();
    private final CompletableFuture<Void> loop;
    private volatile boolean closed;

    Writer(String user) {
      String name = "orders" + COLLECTIONS.incrementAndGet();
      orders = set.client(user).getDatabase("shop").getCollection(name);
      loop = CompletableFuture.runAsync(this::write, task -> Thread.ofPlatform().start(task));
      awaitMore();
    }

    private void write() {
      while (!closed) {
        orders.insertOne(new Document("_id", written.get()));
        written.incrementAndGet();
        // leaves the processors to members that start
        Delays.inject(Duration.ofMillis(50));
      }
    }

    void awaitMore() {
      int before = written.get();
      TestCluster.await("more writes", () -> written.get() > before + 2 || loop.isDone());
    }

    @Override
    public void close() {
      awaitMore();
      closed = true;
      loop.join();
      assertThat(orders.countDocuments()).isEqualTo(written.get());
    }
  }

  private static String keysOf(int member, String... keys) throws IOException {
    return set.keyFile("keys" + member, keys);
  }

  /** Restarts the secondaries, then the primary, each with a key file and these options. */
  private static void restartAll(String... options) throws IOException {
    int primary = set.primary();
    for (int i = 1; i <= SIZE; i++) {
      int member = (primary + i) % SIZE;
      List<String> all = new ArrayList<>(List.of("--keyFile", keysOf(member, OLD_KEY)));
      all.addAll(List.of(options));
      set.restart(member, all);
    }
    awaitAllReplicate();
  }

  private static void awaitAllReplicate() {
    set.client("app")
        .getDatabase("shop")
        .getCollection("marks")
        .withWriteConcern(com.mongodb.WriteConcern.W3.withWTimeout(60, TimeUnit.SECONDS))
        .insertOne(new Document());
  }

  @Test
  @Order(1)
  void check32AccessControlIsSwitchedOnWhileTheSetRuns() throws IOException {
    try (Writer app = new Writer("app")) {
      try (Writer nobody = new Writer(NOBODY)) {
        restartAll("--transitionToAuth");
        nobody.awaitMore();
      }
      restartAll();
      app.awaitMore();
    }
    assertThat(code(() -> run(set.client(NOBODY), "shop", "{find: 'marks'}"))).isEqualTo(13);
  }

  @Test
  @Order(2)
  void check31KeysAreRotatedOneMemberAtATime() throws IOException {
    try (Writer app = new Writer("app")) {
      for (String[] keys : List.of(new String[] {OLD_KEY, NEW_KEY}, new String[] {NEW_KEY})) {
        for (int member = 0; member < SIZE; member++) {
          keysOf(member, keys);
          run(set.direct(member, "root"), "admin", "{rotateCertificates: 1}");
          app.awaitMore();
        }
      }
      // new connections, which only the new key opens
      int secondary = (set.primary() + 1) % SIZE;
      set.restart(secondary, List.of("--keyFile", keysOf(secondary, "anotherKey", NEW_KEY)));
      awaitAllReplicate();
    }
  }

  @Test
  @Order(3)
  void check30AMemberWithAnotherKeyStaysOutside() throws IOException {
    int primary = set.primary();
    Object election = set.hello(primary).get("electionId");
    int outsider = (primary + 1) % SIZE;
    set.process(outsider).close();
    set.start(outsider, List.of("--keyFile", keysOf(outsider, OLD_KEY)));

    set.awaitLog(outsider, "the keys differ");
    TestCluster.await(
        "the reason in the status", () -> row(primary, outsider).toJson().contains("keys differ"));
    assertThat(row(primary, outsider).get("health", Number.class).intValue()).isZero();
    assertThat(set.hello(primary).get("electionId")).isEqualTo(election);
    for (int member = 0; member < SIZE; member++) {
      assertThat(set.log(member)).doesNotContain(OLD_KEY, NEW_KEY);
    }

    keysOf(outsider, NEW_KEY);
    run(set.direct(outsider, "root"), "admin", "{rotateCertificates: 1}");
    awaitAllReplicate();
  }

  private static Document row(int asked, int member) {
    MongoClient monitor = set.direct(asked, "mon");
    return run(monitor, "admin", "{replSetGetStatus: 1}")
        .getList("members", Document.class)
        .get(member);
  }

  @Test
  @Order(4)
  void check28AnApplicationKeepsWritingWhenThePrimaryIsKilled() {
    int killed = set.primary();
    try (Writer app = new Writer("app")) {
      set.process(killed).kill();
      app.awaitMore();
    }
    assertThat(set.primary()).isNotIn(-1, killed);
  }

  @Test
  @Order(5)
  void check29AKeyFileThatOthersCanReadStopsTheStart() throws IOException {
    try (SecuredNodes node = new SecuredNodes(directory.resolve("open"))) {
      String file = node.keyFile("keys", OLD_KEY);
      Files.setPosixFilePermissions(Path.of(file), PosixFilePermissions.fromString("rw-r--r--"));
      assertThatThrownBy(() -> node.startAlone(List.of("--keyFile", file)))
          .hasMessageStartingWith("ended with 1 ")
          .hasMessageContaining("tapdb: the key file " + file)
          .hasMessageContaining("mode 0644) is open to other users; run: chmod 600 " + file);
    }
  }
}
