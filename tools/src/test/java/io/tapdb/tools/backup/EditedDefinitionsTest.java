// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static io.tapdb.tools.backup.Nodes.uri;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files of collections and jobs that people have edited, and those that they have not. */
@Tag("full")
class EditedDefinitionsTest {
  private static final String NOTHING = "Nothing to change";

  @TempDir static Path data;
  private static RunningServer node;
  private static RawClient client;

  @TempDir Path dir;

  @BeforeAll
  static void start() throws IOException {
    node = RunningServer.start(data, Map.of());
    client = node.client();
  }

  @BeforeEach
  void empty() {
    client.ok("{dropDatabase: 1}");
  }

  @AfterAll
  static void stop() throws IOException {
    client.close();
    node.close();
  }

  private void save() {
    Tool.ok("backup", uri(node), "--dir", dir, "--definitions", "--ns", "test");
  }

  private List<String> apply() {
    return Tool.ok("restore", uri(node), "--dir", dir, "--definitions");
  }

  private Path file(String collection) {
    return dir.resolve("definitions/collections/test." + collection + ".json");
  }

  private void define(String collection, String fields) throws IOException {
    Files.createDirectories(file(collection).getParent());
    Files.writeString(file(collection), "{ns: 'test." + collection + "', " + fields + "}");
  }

  private static List<String> listed() {
    return RawClient.batch(client.ok("{listCollections: 1}")).stream()
        .map(each -> each.get("name") + " " + each.get("options"))
        .sorted()
        .toList();
  }

  @Test
  void whatTheSetWouldRefuseShowsInADryRunAndChangesNothing() throws IOException {
    client.ok("{create: 'ledger', allowDelete: false}");
    client.ok("{create: 'stock'}");
    client.ok("{create: 'w1', viewOn: 'w2', pipeline: []}");
    client.ok("{createIndexes: 'notes', indexes: [{key: {a: 'text'}, name: 'a'}]}");
    List<String> before = listed();
    define("a", "options: {}");
    define("b", "options: {validatr: {n: 1}}");
    define("c", "options: {validator: {n: {$bigger: 1}}}");
    define("ledger", "options: {allowDelete: true}");
    define("notes", "indexes: [{key: {b: 'text'}, name: 'b'}]");
    define("stock", "options: {indexes: [{key: {n: 1}, name: 'n'}]}");
    define("w2", "options: {viewOn: 'w1', pipeline: []}");

    String dry = Tool.fails(1, "restore", uri(node), "--dir", dir, "--definitions", "--dry-run");
    String real = Tool.fails(1, "restore", uri(node), "--dir", dir, "--definitions");

    for (String refusal : List.of(dry, real)) {
      assertThat(refusal)
          .contains("validatr' is an unknown field", "$bigger", "indexes' is an unknown field")
          .contains("test.ledger: ", "test.notes: create the index b: ", "test.w2: ")
          .doesNotContain("test.a: ");
    }
    assertThat(listed()).isEqualTo(before);
  }

  @Test
  void aDryRunOfALinkDoesNotCallItsOrigin() throws IOException {
    try (ServerSocketChannel origin = ServerSocketChannel.open()) {
      origin.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      origin.configureBlocking(false);
      define(
          "copy",
          "options: {mirror: 'tapdb://127.0.0.1:" + origin.socket().getLocalPort() + "/d.c'}");

      assertThat(Tool.ok("restore", uri(node), "--dir", dir, "--definitions", "--dry-run"))
          .containsExactly("test.copy: create the collection", "Would make 1 change");
      assertThat(origin.accept()).isNull();
    }
  }

  @Test
  void aRepeatedKeyIsRefusedWithFileAndLine() throws IOException {
    define("c", "options: {\nexpireAfterSeconds: 86400,\nexpireAfterSeconds: 1}");

    assertThat(Tool.fails(1, "restore", uri(node), "--dir", dir, "--definitions", "--dry-run"))
        .contains(file("c") + " cannot be used: line 3: \"expireAfterSeconds\" occurs twice");
  }

  @Test
  void untouchedFilesChangeNothingAndGiveTheSameViewsElsewhere() throws IOException {
    Doc filter = new DocWriter().open("s").put("$regex", "^q").put("$options", "i").close().build();
    client.ok(new DocWriter().put("create", "c").put("validator", filter).build());
    client.ok("{create: 'v', viewOn: 'c', pipeline: [{$set: {n: NumberLong(3)}}]}");
    List<String> before = listed();
    save();

    assertThat(apply()).containsExactly(NOTHING);
    client.ok("{dropDatabase: 1}");
    apply();

    assertThat(listed()).isEqualTo(before);
    client.ok("{insert: 'c', documents: [{s: 'Q'}]}");
    assertThat(countLongs()).isOne();

    define("v", "options: {viewOn: 'c', pipeline: [{$set: {n: 3}}]}");
    assertThat(apply()).containsExactly(NOTHING);
    define("v", "options: {viewOn: 'c', pipeline: [{$set: {n: 3.0}}]}");
    assertThat(apply()).endsWith("Made 1 change");
    assertThat(countLongs()).isZero();
  }

  private static int countLongs() {
    return RawClient.batch(client.ok("{find: 'v', filter: {n: {$type: 'long'}}}")).size();
  }

  @Test
  void aJobWithALocalMidnightIsWrittenOnce() throws IOException {
    Files.createDirectories(dir.resolve("definitions"));
    Files.writeString(
        dir.resolve("definitions/jobs.json"),
        """
        {jobs: [{_id: 'j', at: '09:30', timezone: 'Asia/Seoul', from: {$date: '2090-03-05T00:00:00+09:00'},
                 run: {cloneDatabase: 'x', from: 'y', drop: true}}]}""");

    assertThat(apply())
        .containsExactly(
            "jobs: schedule j; from is 2090-03-05 in the job's zone (2090-03-04 in UTC)",
            "Made 1 change");
    assertThat(apply()).containsExactly(NOTHING);
  }
}
