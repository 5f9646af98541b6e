// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.tapdb.document.bson.Doc;
import io.tapdb.server.RunningServer;
import io.tapdb.server.config.SecuritySetting;
import io.tapdb.server.port.Caller;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: before a login, no long message is taken in, and the client learns why. */
class BeforeLoginTest {
  @TempDir static Path directory;
  private static RunningServer server;

  @BeforeAll
  static void start() throws IOException {
    server = RunningServer.start(directory, Map.of(), Map.of(SecuritySetting.AUTH, "enabled"));
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
  }

  private static byte[] ping(int id, int flags, int padding) {
    Doc command = WireClient.command("{ping: 1, comment: '" + "x".repeat(padding) + "'}", "test");
    return WireClient.message(id, Header.OP_MSG, WireClient.body(flags, command));
  }

  @Test
  void aLongMessageIsAnsweredWithUnauthorizedAndTheNextIsServed() throws IOException {
    int longest = Caller.BYTES_BEFORE_LOGIN - ping(0, 0, 0).length;
    try (WireClient client = new WireClient(server.port())) {
      client.send(
          WireClient.join(
              ping(1, 0, longest + 1),
              ping(2, 0, longest),
              ping(3, 0, 5_000_000),
              WireClient.packed(ping(4, 0, 5_000_000), Compression.ZSTD),
              WireClient.packed(ping(5, 0, 1000), Compression.ZSTD)));
      for (int id = 1; id <= 5; id++) {
        WireClient.Reply reply = client.read();
        assertThat(reply.responseTo()).isEqualTo(id);
        assertThat(reply.document().toString().contains("log in first"))
            .as("%d", id)
            .isEqualTo(id != 2 && id != 5);
      }
    }
  }

  @Test
  void oneThatExpectsNoReplyEndsTheConnection() throws IOException {
    try (WireClient client = new WireClient(server.port())) {
      client.send(Arrays.copyOf(ping(1, OpMsg.MORE_TO_COME, 100_000), 100));
      assertThat(client.isClosedByServer()).isTrue();
    }
  }

  @Test
  void aLoginLiftsTheLimit() {
    String host = "127.0.0.1:" + server.port();
    try (MongoClient nobody = MongoClients.create("mongodb://" + host);
        MongoClient root = MongoClients.create("mongodb://root:pencil@" + host)) {
      nobody
          .getDatabase("admin")
          .runCommand(Document.parse("{createUser: 'root', pwd: 'pencil', roles: ['root']}"));
      Document large = new Document("text", "x".repeat(2_000_000));
      assertThatThrownBy(() -> nobody.getDatabase("a").getCollection("b").insertOne(large))
          .hasMessageContaining("error 13");
      assertThat(root.getDatabase("a").getCollection("b").insertOne(large).wasAcknowledged())
          .isTrue();
    }
  }
}
