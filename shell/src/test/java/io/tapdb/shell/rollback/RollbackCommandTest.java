// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.rollback;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.ToolRun;
import io.tapdb.shell.demo.TestNode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class RollbackCommandTest {
  private static final String ID = "2026-01-02T03-04-05.0";

  @TempDir private static Path nodeDirectory;
  private static TestNode node;
  private static TapClient client;
  private static int tests;

  @TempDir private Path dbpath;
  private final String name = "c" + ++tests;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    ToolRun.silence();
    node = TestNode.start(nodeDirectory);
    client = node.client("test");
  }

  @AfterAll
  static void stop() throws InterruptedException {
    client.close();
    node.close();
  }

  private Path write(String file, List<String> documents) throws IOException {
    Path path = dbpath.resolve(file);
    Files.createDirectories(path.getParent());
    try (FileChannel out =
        FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      for (String json : documents) {
        out.write(RawBsonDocument.parse(json).getByteBuffer().asNIO());
      }
    }
    return path;
  }

  private Path changes(String... changes) throws IOException {
    List<String> rows = new ArrayList<>(List.of("{format: 1, ns: 'test." + name + "'}"));
    rows.addAll(List.of(changes));
    rows.add("{end: {$numberLong: '" + changes.length + "'}}");
    return write("rollback.changes/test." + name + "/" + ID + ".bson", rows);
  }

  private void insert(String... documents) {
    client
        .database("test")
        .collection(name)
        .insertMany(Stream.of(documents).map(Document::parse).toList());
  }

  private List<String> present() {
    return client
        .database("test")
        .collection(name)
        .find()
        .sort(new Document("_id", 1))
        .toList()
        .stream()
        .map(document -> document.toJson().replace("\"", ""))
        .toList();
  }

  private ToolRun tool(String action, String... more) {
    List<String> arguments =
        new ArrayList<>(List.of("rollback", action, "--dbpath", dbpath.toString()));
    if (action.equals("restore")) {
      arguments.add(node.uri("test"));
    }
    arguments.addAll(List.of(more));
    return ToolRun.of(arguments.toArray(String[]::new));
  }

  @Test
  void measurementsWithTheSameIdAreToldApart() throws IOException {
    client
        .database("test")
        .createCollection(name, Document.parse("{timeseries: {timeField: 't', metaField: 'm'}}"));
    insert(point(1, 10), point(2, 20), point(3, 30), point(4, 49), point(5, 58), point(5, 59));
    changes(
        "{before: " + point(2, 20) + ", after: " + point(6, 60) + "}",
        "{before: " + point(3, 30) + "}",
        "{before: " + point(4, 40) + ", after: " + point(4, 41) + "}",
        "{before: " + point(5, 50) + "}",
        "{after: " + point(7, 70) + "}");

    assertThat(tool("restore", "--dry-run").out())
        .endsWith("3 would be put back, 0 already there, 2 left");
    assertThat(tool("restore").out()).endsWith("3 put back, 0 already there, 2 left");
    ToolRun forced = tool("restore", "--force");
    assertThat(forced.out()).endsWith("1 put back, 3 already there, 1 left");
    assertThat(forced.err()).contains("it fits several measurements");
    assertThat(present())
        .map(each -> each.replaceAll(".*v: |}", ""))
        .containsExactlyInAnyOrder("10", "41", "58", "59", "60", "70");
  }

  private static String point(int time, int value) {
    return "{_id: 1, t: {$date: " + time + "}, m: 'a', v: " + value + "}";
  }

  @Test
  void changesComeBackOnlyWhereNothingHasChangedUnlessForced() throws IOException {
    insert(
        "{_id: 1, a: 1}",
        "{_id: 2, a: 1.0}",
        "{_id: 3}",
        "{_id: 4, a: 9}",
        "{_id: 6, a: 9}",
        "{_id: 7}",
        "{_id: 8}");
    changes(
        "{before: {_id: 1, a: 1}, after: {_id: 1, a: 2}}",
        "{before: {_id: 2, a: 1}, after: {_id: 2, a: 2}}",
        "{before: {_id: 3}}",
        "{before: {_id: 4}}",
        "{after: {_id: 5}}",
        "{after: {_id: 6}}",
        "{after: {_id: 7}}",
        "{before: {_id: 8}}",
        "{after: {_id: 8, a: 2}}",
        "{before: {_id: 9}, after: {_id: 9, a: 2}}");
    List<String> before = present();
    assertThat(tool("restore", "--dry-run").out())
        .endsWith("5 would be put back, 1 already there, 4 left");
    assertThat(present()).isEqualTo(before);
    assertThat(tool("list").out())
        .containsPattern(ID + " \\| test." + name + " +\\| 10 +\\| 10 +\\| changes");

    ToolRun run = tool("restore");
    assertThat(run.code()).isEqualTo(1);
    assertThat(run.out()).endsWith("5 put back, 1 already there, 4 left");
    assertThat(run.err())
        .contains(
            "_id 2 was not put back: it has changed", "_id 6 was not put back: its _id is in use");
    assertThat(present())
        .containsExactly(
            "{_id: 1, a: 2}",
            "{_id: 2, a: 1.0}",
            "{_id: 4, a: 9}",
            "{_id: 5}",
            "{_id: 6, a: 9}",
            "{_id: 7}",
            "{_id: 8, a: 2}");
    assertThat(tool("list").out()).containsPattern("\\| 10 +\\| 4 ");

    assertThat(tool("restore", "--force").code()).isZero();
    assertThat(present())
        .containsExactly(
            "{_id: 1, a: 2}",
            "{_id: 2, a: 2}",
            "{_id: 5}",
            "{_id: 6}",
            "{_id: 7}",
            "{_id: 8, a: 2}",
            "{_id: 9, a: 2}");
    assertThat(tool("restore").out()).endsWith("was put back earlier");
  }

  @Test
  void anOlderFileFillsOnlyFreeIds() throws IOException {
    insert("{_id: 1, a: 1}");
    write(
        "rollback/test." + name + "/removed." + ID + ".bson",
        List.of("{_id: 1, a: 2}", "{_id: 2}"));
    assertThat(tool("list").out()).contains("documents only");
    assertThat(tool("show").lines().getFirst()).contains("\"op\": \"unknown\"");
    assertThat(tool("restore").out()).endsWith("1 put back, 0 already there, 1 left");
    assertThat(present()).containsExactly("{_id: 1, a: 1}", "{_id: 2}");
    assertThat(tool("restore", "--force", "--ns", "test", "--id", ID).code()).isZero();
    assertThat(present()).containsExactly("{_id: 1, a: 2}", "{_id: 2}");
  }

  @Test
  void aDocumentThatMayHaveBeenDeletedOnPurposeStaysAwayUnlessAskedFor() throws IOException {
    insert("{_id: 1, a: 1}");
    write(
        "rollback.changes/test." + name + "/" + ID + ".bson",
        List.of(
            "{format: 2, ns: 'test." + name + "'}",
            "{op: 'unknown', after: {_id: 1, a: 2}}",
            "{op: 'unknown', after: {_id: 2}}",
            "{end: {$numberLong: '2'}}"));

    assertThat(tool("list").out()).contains("documents only");
    assertThat(tool("restore").err()).contains("_id 2 was not put back: it may have been deleted");
    assertThat(present()).containsExactly("{_id: 1, a: 1}");

    assertThat(tool("restore", "--missing").out()).endsWith("1 put back, 0 already there, 1 left");
    assertThat(present()).containsExactly("{_id: 1, a: 1}", "{_id: 2}");
  }

  @Test
  void manyAndLargeDocumentsComeBackAndRefusedOnesAreNamed() throws IOException {
    client
        .database("test")
        .createCollection(name, Document.parse("{validator: {_id: {$ne: 700}}}"));
    String large = "{_id: -1, text: '" + "x".repeat(9 << 20) + "'";
    insert(large + "}");
    changes(
        Stream.concat(
                IntStream.range(0, 1200).mapToObj(id -> "{after: {_id: " + id + "}}"),
                Stream.of("{before: " + large + "}, after: " + large + ", a: 1}}"))
            .toArray(String[]::new));
    ToolRun run = tool("restore");
    assertThat(run.out()).endsWith("1200 put back, 0 already there, 1 left");
    assertThat(run.err()).contains("_id 700 was not put back: Document failed validation");
    assertThat(client.database("test").collection(name).countDocuments(new Document("a", 1)))
        .isOne();
  }

  @Test
  void aDamagedFileIsNamedAndChangesNothing() throws IOException {
    Path file = changes("{after: {_id: 1}}", "{after: {_id: 2}}");
    byte[] whole = Files.readAllBytes(file);
    for (int missing : new int[] {1, 18, 30, whole.length}) {
      Files.write(file, Arrays.copyOf(whole, whole.length - missing));
      ToolRun run = tool("restore");
      assertThat(run.code()).isEqualTo(1);
      assertThat(run.err()).contains(file + " is incomplete or damaged");
    }
    assertThat(present()).isEmpty();
  }

  @Test
  void showPrintsBothVersionsAndWrongChoicesAreExplained() throws IOException {
    assertThat(tool("list"))
        .isEqualTo(new ToolRun(0, "", "There are no rollback files in " + dbpath));
    changes("{before: {_id: 1}, after: {_id: 1, a: 2}}");
    assertThat(Document.parse(tool("show").out()))
        .isEqualTo(
            Document.parse(
                "{id: '"
                    + ID
                    + "', ns: 'test."
                    + name
                    + "', op: 'update', before: {_id: 1}, after: {_id: 1, a: 2}}"));
    assertThat(tool("show", "--ns", "tes").err()).contains("no rollback file");
    assertThat(ToolRun.of("rollback", "list", "--dbpath", dbpath + "/none").err())
        .contains("there is no directory");
    assertThat(ToolRun.of("rollback").err()).contains("list, show or restore");
  }
}
