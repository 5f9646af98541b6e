// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapDatabase;
import io.tapdb.embedded.EmbeddedTapDb;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Source;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: the code in the docs works on a real set of one member. */
@Tag("full")
class DocsOnNodeTest {
  private static final Path ROOT = Path.of(System.getProperty("tapdb.root"));

  @TempDir private static Path directory;

  private static EmbeddedTapDb set;
  private static TapClient client;

  @BeforeAll
  static void startSet() {
    set = EmbeddedTapDb.start();
    client = TapClient.connect(set.uri());
  }

  @AfterAll
  static void stopSet() {
    client.close();
    set.close();
  }

  @BeforeEach
  void forgetOtherExamples() {
    client.database("shop").drop();
  }

  private static Source page(String path) throws IOException {
    return new Source(path, Files.readAllLines(ROOT.resolve(path)));
  }

  @Test
  void theCodeInTheReadmeCompilesAndRuns() throws Exception {
    String snippet = Docs.blocks(page("README.md"), "java").getFirst();
    assertThat(snippet.lines().count()).isLessThanOrEqualTo(10);
    List<String> printed = run("Snippet", snippet);
    assertThat(printed).hasSize(2);
    assertThat(Document.parse(printed.get(0)))
        .containsEntry("item", "apple")
        .containsEntry("qty", 7);
    assertThat(printed.get(1)).isEqualTo("1");
  }

  @Test
  void theExamplesOfTheDriversPageAreAProgramThatRuns() throws Exception {
    String examples = String.join("", Docs.blocks(page("docs/use/driver.md"), "java"));
    String program =
        """
        try (TapClient client = TapClient.connect("tapdb://127.0.0.1:27017")) {
          %s
        }
        """;
    assertThat(run("Examples", program.replace("%s", examples)))
        .contains("{\"_id\": \"apple\", \"qty\": 7}", "there is one already: {\"_id\": \"apple\"}");
  }

  @Test
  void theDriverCreatesTheTimeSeriesOfItsPage() throws Exception {
    run("Series", Docs.blocks(page("docs/use/time-series.md"), "java").getFirst());
    assertThat(client.database("shop").runCommand(new Document("collStats", "prices")))
        .containsKey("timeseries");
  }

  @Test
  void theTransactionOfItsPageMovesMoney() throws Exception {
    TapDatabase bank = client.database("bank");
    for (String collection : List.of("checking", "savings")) {
      bank.collection(collection).insertOne(new Document("_id", 1).append("balance", 500));
    }
    String example = Docs.blocks(page("docs/use/transactions.md"), "java").getFirst();
    assertThat(run("Transfer", example)).isEmpty();
    assertThat(bank.collection("checking").findOne(new Document())).containsEntry("balance", 400);
    assertThat(bank.collection("savings").findOne(new Document())).containsEntry("balance", 600);

    run("OfficialTransfer", Docs.blocks(page("docs/use/transactions.md"), "java").get(1));
    assertThat(bank.collection("checking").findOne(new Document())).containsEntry("balance", 300);
    assertThat(bank.collection("savings").findOne(new Document())).containsEntry("balance", 700);
  }

  @Test
  void theSearchIndexOfItsPageFollowsTheCollection() throws Exception {
    TapDatabase shop = client.database("shop");
    TapCollection<Document> stock = shop.collection("stock");
    stock.insertOne(new Document("_id", 1).append("name", "Red Apple"));
    String example = Docs.blocks(page("docs/use/change-streams.md"), "java").getFirst();
    try (ExecutorService programs = Executors.newSingleThreadExecutor()) {
      Future<List<String>> first = programs.submit(() -> run("Search", example));
      awaitFound(shop, "apple", 1);
      stock.insertOne(new Document("_id", 2).append("name", "Green Pear"));
      stock.updateOne(new Document("_id", 1), Document.parse("{$set: {name: 'Green Apple'}}"));
      awaitFound(shop, "green", 2);
      stock.deleteOne(new Document("_id", 2));
      awaitFound(shop, "green", 1);
      stock.drop();
      assertThat(first.get(1, TimeUnit.MINUTES)).isEmpty();
      stock.insertOne(new Document("_id", 3).append("name", "Fig"));
      Future<List<String>> second = programs.submit(() -> run("SearchAgain", example));
      awaitFound(shop, "fig", 1);
      stock.drop();
      assertThat(second.get(1, TimeUnit.MINUTES)).isEmpty();
    }
  }

  private static void awaitFound(TapDatabase shop, String word, int count) {
    TestCluster.await(
        count + " documents with " + word,
        () -> shop.collection("words").countDocuments(new Document("words", word)) == count);
  }

  /** Compiles the statements of a main method, runs them on a node, and returns what they print. */
  private static List<String> run(String name, String statements) throws Exception {
    String program =
        """
        import com.mongodb.client.*;
        import com.mongodb.client.model.*;
        import io.tapdb.driver.*;
        import java.util.*;
        import java.util.function.*;
        import org.bson.Document;

        public class %s {
          public static void main(String[] arguments) throws Exception {
            %s
          }
        }
        """
            .formatted(name, statements.replace("127.0.0.1:27017", set.host(0)));
    Path file = directory.resolve(name + ".java");
    Files.writeString(file, program);
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    int result =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                messages,
                messages,
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                directory.toString(),
                file.toString());
    assertThat(result).as(messages.toString(StandardCharsets.UTF_8)).isZero();
    return outputOf(name).lines().toList();
  }

  private static String outputOf(String name) throws Exception {
    PrintStream before = System.out;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
      System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
      loader.loadClass(name).getMethod("main", String[].class).invoke(null, (Object) new String[0]);
    } finally {
      System.setOut(before);
    }
    return printed.toString(StandardCharsets.UTF_8);
  }
}
