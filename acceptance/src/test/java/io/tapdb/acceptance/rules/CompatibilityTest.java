// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoCommandException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.tapdb.perf.node.NodeUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: {@code docs/compatibility.md} is correct. Method: runs the sample of each table row on a
 * node through the official driver. The results are written to {@code target/compatibility.md}: if
 * the test fails because the behavior was changed on purpose, copy that file over the page.
 */
class CompatibilityTest {
  private static final Path ROOT = Path.of(System.getProperty("tapdb.root"));
  private static final Path PAGE = ROOT.resolve("docs/compatibility.md");
  private static final Pattern ROW = Pattern.compile("\\| `(.+?)` \\| (.+?) \\| `(.+)` \\|");

  @TempDir private static Path directory;

  private static NodeUnderTest node;
  private static MongoClient client;

  @BeforeAll
  static void startNode() throws IOException {
    node = NodeUnderTest.start(directory.resolve("data"), "--oplogSize", "64");
    client = MongoClients.create("mongodb://127.0.0.1:" + node.port());
    run("{insert: 'c', documents: [{_id: 1, n: 1, s: 'a', a: [1, 2], o: {}}, {_id: 2, n: 2}]}");
    run(
        "{createIndexes: 'c', indexes: [{key: {s: 'text'}, name: 's'}, {key: {g: '2d'}, name: 'g'}]}");
    run("{insert: 'd', documents: [{_id: 1, n: 1, l: [1]}]}");
    run("{insert: 'r', documents: [{_id: 1}]}");
    run("{insert: 'i', documents: [{_id: 1, n: 1, a: [1, 2]}]}");
  }

  @AfterAll
  static void stopNode() {
    client.close();
    node.close();
  }

  @Test
  void everyTableRowIsCorrect() throws IOException {
    List<String> now = new ArrayList<>();
    String section = "";
    int tried = 0;
    for (String line : Files.readAllLines(PAGE)) {
      section = line.startsWith("## ") ? line.substring(3) : section;
      Matcher row = ROW.matcher(line);
      if (row.matches()) {
        String state = state(command(section, row.group(3)));
        now.add("| `" + row.group(1) + "` | " + state + " | `" + row.group(3) + "` |");
        tried++;
      } else {
        now.add(line);
      }
    }
    Files.write(directory.resolve("compatibility.md"), now);
    Files.createDirectories(ROOT.resolve("target"));
    Files.write(ROOT.resolve("target/compatibility.md"), now);
    assertThat(tried).isGreaterThan(300);
    assertThat(Files.readAllLines(PAGE)).isEqualTo(now);
  }

  @Test
  void everyCommandForClientsIsListed() {
    Set<String> described = new TreeSet<>();
    Matcher rows;
    for (String line : read()) {
      rows = ROW.matcher(line);
      if (rows.matches()) {
        described.add(rows.group(1));
      }
    }
    Set<String> here =
        new TreeSet<>(run("{listCommands: 1}").get("commands", Document.class).keySet());
    // except commands of the set, and those that would stop or change this node
    here.removeIf(
        name ->
            name.startsWith("replSet")
                || name.startsWith("_")
                || Set.of(
                        "shutdown",
                        "fsync",
                        "configureFailPoint",
                        "appendOplogNote",
                        "setDefaultRWConcern")
                    .contains(name));
    assertThat(described).containsAll(here);
  }

  private static List<String> read() {
    try {
      return Files.readAllLines(PAGE);
    } catch (IOException gone) {
      throw new AssertionError(gone);
    }
  }

  private static Document run(String json) {
    return client.getDatabase("test").runCommand(BsonDocument.parse(json));
  }

  private static String state(BsonDocument command) {
    BsonValue database = command.remove("$db");
    try {
      Document reply =
          client
              .getDatabase(database == null ? "test" : database.asString().getValue())
              .runCommand(command);
      List<Document> errors = reply.getList("writeErrors", Document.class, List.of());
      return errors.isEmpty() ? "yes" : "error " + errors.getFirst().getInteger("code");
    } catch (MongoCommandException refused) {
      return "error " + refused.getErrorCode();
    }
  }

  private static BsonDocument command(String section, String sample) {
    BsonDocument whole =
        BsonDocument.parse("{x: " + (isFields(section) ? "{" + sample + "}" : sample) + "}");
    BsonValue value = whole.get("x");
    return switch (section) {
      case "Commands", "Operators that need more context" -> value.asDocument();
      case "Query operators" -> find().append("filter", value);
      case "Projections" ->
          find().append("filter", BsonDocument.parse("{a: {$gt: 0}}")).append("projection", value);
      case "Options of find" -> with(find(), value.asDocument());
      case "Update operators" -> update(value);
      case "Stages" -> aggregate(new BsonString("c"), value);
      case "Stages over no collection" ->
          aggregate(new BsonInt32(1), value).append("$db", new BsonString("admin"));
      case "Expressions" ->
          aggregate(
              new BsonString("c"), new BsonDocument("$project", new BsonDocument("r", value)));
      case "Accumulators" ->
          aggregate(
              new BsonString("c"),
              new BsonDocument("$group", BsonDocument.parse("{_id: null}").append("r", value)));
      case "Window functions" ->
          aggregate(
              new BsonString("c"),
              new BsonDocument(
                  "$setWindowFields",
                  BsonDocument.parse("{sortBy: {n: 1}}")
                      .append("output", new BsonDocument("r", value))));
      case "Indexes" ->
          new BsonDocument("createIndexes", new BsonString("i"))
              .append("indexes", new BsonArray(List.of(value)));
      case "Options of create" -> {
        run("{drop: 'k'}");
        yield with(new BsonDocument("create", new BsonString("k")), value.asDocument());
      }
      case "Parameters" ->
          with(new BsonDocument("setParameter", new BsonInt32(1)), value.asDocument())
              .append("$db", new BsonString("admin"));
      default ->
          throw new IllegalStateException(
              "unknown section with a table: " + section + "; add it to this method");
    };
  }

  private static boolean isFields(String section) {
    return section.startsWith("Options of ") || section.equals("Parameters");
  }

  private static BsonDocument find() {
    return new BsonDocument("find", new BsonString("c"));
  }

  private static BsonDocument with(BsonDocument command, BsonDocument fields) {
    command.putAll(fields);
    return command;
  }

  private static BsonDocument update(BsonValue change) {
    run("{delete: 'u', deletes: [{q: {}, limit: 0}]}");
    run("{insert: 'u', documents: [{_id: 1, n: 1, b: 1, l: [1]}]}");
    return new BsonDocument("update", new BsonString("u"))
        .append(
            "updates",
            new BsonArray(
                List.of(
                    new BsonDocument("q", BsonDocument.parse("{_id: 1}")).append("u", change))));
  }

  private static BsonDocument aggregate(BsonValue target, BsonValue stage) {
    return new BsonDocument("aggregate", target)
        .append("pipeline", new BsonArray(List.of(stage)))
        .append("cursor", new BsonDocument());
  }
}
