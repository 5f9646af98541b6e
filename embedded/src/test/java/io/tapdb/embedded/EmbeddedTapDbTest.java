// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts and ends of sets, and those that are refused. */
class EmbeddedTapDbTest {
  private static final EmbeddedOptions ONE = EmbeddedOptions.ofMembers(1);

  @TempDir private Path directory;

  @Test
  void oneMemberHasTransactionsAndChangeStreams() {
    EmbeddedTapDb set = EmbeddedTapDb.start();
    try (set;
        MongoClient client = MongoClients.create(set.uri())) {
      MongoCollection<Document> stock = client.getDatabase("shop").getCollection("stock");
      try (var changes = stock.watch().cursor();
          ClientSession session = client.startSession()) {
        session.withTransaction(() -> stock.insertOne(session, new Document("_id", 1)));
        assertThat(changes.next().getFullDocument()).isEqualTo(new Document("_id", 1));
      }
      assertThatThrownBy(() -> set.kill(1)).hasMessage("there is no member 1; they are 0 to 0");
      assertThatThrownBy(() -> set.partition(0)).hasMessageContaining("both sides");
      assertThatThrownBy(() -> set.command(0, "a", "{"))
          .isInstanceOf(IllegalArgumentException.class);
      assertThatThrownBy(() -> set.command(0, "a", "{no: 1}")).hasMessageStartingWith("no failed");
    }
    assertThat(set.directory()).doesNotExist();
    assertThatThrownBy(() -> set.restart(0)).hasMessage("the set is closed");
  }

  @Test
  void impossibleOptionsAreRefused() {
    assertThatThrownBy(() -> EmbeddedOptions.ofMembers(0)).hasMessageContaining("1 to 7");
    assertThatThrownBy(() -> ONE.withPorts(1, 2)).hasMessageContaining("a port of its own");
    assertThatThrownBy(() -> ONE.withName("a/b")).hasMessageContaining("a/b");
  }

  @Test
  void aRefusedStartChangesNothing() throws IOException {
    EmbeddedOptions kept = ONE.withDirectory(directory.resolve("new"));
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertRefused(kept.withPorts(taken.getLocalPort()), "port " + taken.getLocalPort());
    }
    assertRefused(kept.withParameter("unknown", 1), "unknown");
    Path file = Files.writeString(directory.resolve("letter"), "mine");
    assertRefused(ONE.withDirectory(directory), "neither empty nor that of an embedded set");
    assertRefused(ONE.withDirectory(file), "is not a directory");
  }

  private void assertRefused(EmbeddedOptions options, String cause) throws IOException {
    List<String> before = files();
    assertThatThrownBy(() -> EmbeddedTapDb.start(options))
        .isInstanceOf(EmbeddedException.class)
        .hasMessageContaining(cause)
        .hasMessageNotContaining("\n");
    assertThat(files()).isEqualTo(before);
  }

  private List<String> files() throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.map(file -> file + " " + file.toFile().lastModified()).sorted().toList();
    }
  }

  @Test
  @Tag("full")
  void aKeptDirectoryServesItsSetAgainAndNoOther() throws IOException {
    EmbeddedOptions kept = EmbeddedOptions.ofMembers(3).withDirectory(directory);
    for (int start = 1; start <= 2; start++) {
      try (var set = EmbeddedTapDb.start(kept);
          TapClient client = TapClient.connect(set.uri())) {
        TapCollection<Document> starts = client.database().collection("starts");
        starts.insertOne(new Document());
        assertThat(starts.countDocuments(new Document())).isEqualTo(start);
        assertThatThrownBy(() -> EmbeddedTapDb.start(kept)).hasMessageContaining("is in use");
      }
    }
    assertRefused(kept.withName("other"), "belongs to another set: its name is rs0, not other");
    assertRefused(ONE.withDirectory(directory), "its number of members is 3, not 1");
  }

  @Test
  @Tag("full")
  void shutdownAndFatalErrorsEndOnlyTheMember() throws IOException {
    try (var set = EmbeddedTapDb.start()) {
      assertThat(set.stepDown()).isZero();
      set.command(0, "admin", "{shutdown: 1, force: true}");
      Eventually.until(() -> set.toString().equals("member 0 is down"));
      set.recover();

      Path oplog = set.directory().resolve("member0/oplog");
      Path away = Files.move(oplog, oplog.resolveSibling("away"));
      assertThatThrownBy(set::stepDown).hasMessageContaining("member 0 has stopped itself");
      Files.move(away, oplog);
      set.restart(0);
      assertThat(set.primary()).isZero();
    }
  }

  @Test
  @Tag("full")
  void aMemberThatCouldNotStartCanOnceItsFilesAreRepaired() throws IOException {
    try (var set = EmbeddedTapDb.start()) {
      set.kill(0);
      Path file = set.directory().resolve("member0/base/CURRENT");
      byte[] sound = Files.readAllBytes(file);
      Files.writeString(file, "damaged");
      assertThatThrownBy(() -> set.restart(0)).hasMessageContaining("cannot be opened");
      Files.write(file, sound);
      set.recover();
    }
  }
}
