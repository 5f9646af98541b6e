// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapCommandException;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Goal: data directories written by released versions open completely. Method: directories of each
 * release are kept, with an inventory made by that release. This version opens them, has to find
 * the same, continues to write, and finds everything again after a restart.
 */
@Tag("full")
class ReleasedDataTest {
  private static final Path KEPT = Released.KEPT.resolve("data");

  @TempDir private static Path scratch;

  @TempDir private Path directory;

  @BeforeAll
  static void writeThoseOfThisVersion() throws IOException {
    if (Released.REWRITE) {
      new DirectoryWriter(scratch, KEPT.resolve(Released.version())).write();
    }
  }

  static List<Path> directories() throws IOException {
    try (Stream<Path> all = Files.walk(KEPT)) {
      return all.filter(each -> each.toString().endsWith(Packed.ENDING))
          .map(KEPT::relativize)
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("directories")
  void aDirectoryOfAReleaseOpensWhole(Path packed) throws IOException {
    String name = packed.getFileName().toString().replace(Packed.ENDING, "");
    Path release = KEPT.resolve(packed).getParent();
    Document inventory =
        Document.parse(Files.readString(release.resolve(DirectoryWriter.INVENTORY)))
            .get(name, Document.class);
    assertThat(inventory).hasSizeGreaterThan(5);
    Packed.unpack(KEPT.resolve(packed), directory);
    boolean isMember = name.equals(DirectoryWriter.MEMBER);
    List<String> options = isMember ? List.of("--replSet", "rs0") : List.of();
    try (ChildProcess node = NodeOnDirectory.process(directory, options);
        TapClient client = NodeOnDirectory.connect(node)) {
      if (isMember) {
        leadAlone(node, client);
        SampleData.writeNumbered(client);
      }
      Inventory.compare(Inventory.take(client), inventory);
      added(client).insertOne(new Document("_id", 1));
      client.database("shop").collection("items").insertOne(new Document("_id", "new"));
      client.database("shop").collection("items").deleteOne(new Document("_id", "new"));
    }
    try (ChildProcess node = NodeOnDirectory.process(directory, options);
        TapClient client = NodeOnDirectory.connect(node)) {
      if (isMember) {
        leadAlone(node, client);
      }
      assertThat(added(client).countDocuments(new Document())).isEqualTo(1);
      client.database("added").drop();
      Inventory.compare(Inventory.take(client), inventory);
    }
  }

  private static TapCollection<Document> added(TapClient client) {
    return client.database("added").collection("c");
  }

  /** Makes a member primary whose set is gone, by removing the others from its configuration. */
  private static void leadAlone(ChildProcess node, TapClient client) {
    TestCluster.await("what it knows of its set", () -> hasConfiguration(client));
    Document config =
        admin(client, new Document("replSetGetConfig", 1)).get("config", Document.class);
    Document itself = config.getList("members", Document.class).getFirst();
    itself.append("host", "127.0.0.1:" + node.port());
    config.append("members", new ArrayList<>(List.of(itself)));
    admin(client, new Document("replSetReconfig", config).append("force", true));
    TestCluster.await(
        "the member to lead",
        () -> admin(client, new Document("hello", 1)).getBoolean("isWritablePrimary"));
  }

  private static boolean hasConfiguration(TapClient client) {
    try {
      return !admin(client, new Document("replSetGetConfig", 1)).isEmpty();
    } catch (TapCommandException notYet) {
      return false;
    }
  }

  private static Document admin(TapClient client, Document command) {
    return client.database("admin").runCommand(command);
  }
}
