// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.TestOutput;
import io.tapdb.shell.ToolRun;
import io.tapdb.shell.demo.TestNode;
import io.tapdb.shell.script.ResultPrinter;
import io.tapdb.shell.script.ScriptEngine;
import io.tapdb.shell.script.ShellClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Types the session of links.md and the table of from-nats-jetstream.md into a set of one. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(120)
@Tag("release")
class LinksPageTest {
  private static final Path DOCS = Path.of(System.getProperty("tapdb.root"), "docs");
  private static final Pattern TYPED =
      Pattern.compile("(?m)^(\\$|rs0 \\[primary] shop>) (.*)\\n((?:(?!\\$ |rs0 |```).*\\n)*+)");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (.+?) \\| `(.+?)` \\|.*\\|$");
  private static final Pattern ARROW =
      Pattern.compile("<title>shop\\.(\\w+)&#45;&gt;\\w+\\.(\\w+)");
  private static final int ATTEMPTS = 200;

  /** For each row of the table, what becomes true when its example has run and returned `last`. */
  private static final String EFFECTS =
      """
      `stream add --source` | db.ALL.countDocuments() == 200
      `stream add --mirror` | db.COPY.countDocuments() == 100 && fails(() => db.COPY.insertOne({})) == 371
      sources without subjects | db.CLOSED.countDocuments() == 100 && fails(() => db.CLOSED.insertOne({})) == 371
      start sequence | db.LATER.findOne()?.m == 'ORDER 51'
      start time | db.SINCE.countDocuments() == 100
      filter by subject | db.SOME.countDocuments() == 10
      source header | db.TAGGED.findOne({'_id.o': 'shop.ORDERS', '_id.n': 7})?.m == 'ORDER 7'
      other domain or account | db.FAR.countDocuments() == 100
      replicas 1 | db.getSiblingDB('local').ONE.countDocuments() == 100
      promoting a mirror | db.COPY.insertOne({}).acknowledged
      storage memory | String(db.FAST.info()).includes('Storage: Memory')
      maximum age | db.BRIEF.stats().sources[0].documents == 100 && db.BRIEF.countDocuments() == 0
      maximum messages, discard old | db.LAST.findOne()?.m == 'ORDER 91'
      maximum bytes, discard new | fails(() => db.FULL.insertOne({m: 'x'.repeat(3000)})) == 402
      maximum message size | fails(() => db.SMALL.insertOne({m: 'x'.repeat(1024)})) == 10334
      deny delete | fails(() => db.KEPT.deleteOne({})) == 371
      deny purge | fails(() => db.SAFE.deleteMany({})) == 371
      durable consumer | db.ORDERS.info().readers.some((reader) => reader.name == 'NEW')
      duplicate window | db.ALL.countDocuments({_id: 'm1', n: 1}) == 1
      roll-up | db.ALL.findOne({_id: 'm1'}).n == 2
      purge | db.ALL.countDocuments() == 0
      acknowledgements | last.acknowledged
      `stream info` | String(last).includes('Writable: false')
      `stream report` | last.links.length > 3 && String(last).includes('| shop.ARCHIVE ')
      `stream report --dot` | last.startsWith('digraph')
      """;

  @TempDir private static Path directory;
  private static final TestOutput OUTPUT = new TestOutput();
  private static TestNode node;
  private static TapClient client;
  private static ScriptEngine engine;

  @BeforeAll
  static void start() throws Exception {
    ToolRun.silence();
    node = TestNode.start(directory, "--replSet", "rs0");
    client = node.client("shop");
    engine = new ScriptEngine(OUTPUT);
    engine.start(new ShellClient(client));
    engine.eval(
        "rs.initiate({_id: 'rs0', members: [{_id: 0, host: '"
            + node.host()
            + "'}]}); while (!db.hello().isWritablePrimary) { sleep(20) }"
            + "var fails = (write) => { try { write() } catch (refused) { return refused.code } }",
        "test");
  }

  @AfterAll
  static void stop() throws InterruptedException {
    engine.close();
    client.close();
    node.close();
  }

  private static String section(String file, String heading) throws IOException {
    String page = Files.readString(DOCS.resolve(file));
    int begin = page.indexOf("\n## " + heading);
    int end = page.indexOf("\n##", begin + 1);
    return page.substring(begin, end < 0 ? page.length() : end);
  }

  /** Without times, ids and members, and so without the widths of columns. */
  private static String comparable(String output) {
    return output
        .replaceAll("\\d+\\.\\d\\ds", "TIME")
        .replaceAll("ObjectId\\('\\w+'\\)", "ID")
        .replaceAll("(127\\.0\\.0\\.1:)?\\d{4,5}\\*(, (127\\.0\\.0\\.1:)?\\d{5})*", "MEMBERS")
        .replaceAll("A collection in local is on one member only.*", "")
        .replaceAll("-+", "-")
        .replaceAll("[ \\n]+", " ")
        .replaceAll("\\{ ok: 1.*", "OK")
        .strip();
  }

  private static String type(String line) {
    if (!line.startsWith("./tapdb report")) {
      new ResultPrinter(engine, OUTPUT, ResultPrinter.Form.WHOLE).print(engine.eval(line, "page"));
      return String.join("\n", OUTPUT.take());
    }
    String arguments = line.replace("./tapdb ", "").replace("--dot ", "--dot " + directory + "/");
    return ToolRun.of((arguments + " " + node.uri("shop")).split(" ", -1)).out();
  }

  private static void assertOnlyTheOriginsAreReported() {
    assertThat(comparable(type("./tapdb report")))
        .contains(
            "| shop.ORDERS | Memory | | 0 | 0 | 0 B | 0 | 0 | MEMBERS |",
            "| shop.RETURNS | Memory | | 0 | 0 | 0 B | 0 | 0 | MEMBERS |")
        .doesNotContain("Source Collection");
  }

  @Test
  @Order(1)
  void theSessionPrintsWhatThePageShows() throws IOException {
    List<MatchResult> lines =
        TYPED.matcher(section("replicate/links.md", "A first session")).results().toList();
    assertThat(lines).hasSizeGreaterThan(7);
    for (MatchResult line : lines) {
      String typed = line.group(2);
      if (typed.startsWith("db.createCollection(\"ARCHIVE\"")) {
        assertOnlyTheOriginsAreReported();
      }
      boolean isReport = typed.contains("report") || typed.endsWith("info()");
      if (isReport || !line.group(1).equals("$")) {
        String expected = comparable(line.group(3));
        String printed = type(typed);
        for (int i = 0; isReport && i < ATTEMPTS && !comparable(printed).equals(expected); i++) {
          printed = type(typed);
          engine.eval("sleep(20)", "test");
        }
        assertThat(comparable(printed)).as("%s%n%s", typed, printed).isEqualTo(expected);
      }
    }
    List<String> drawn =
        ARROW
            .matcher(Files.readString(DOCS.resolve("pictures/replication.svg")))
            .results()
            .map(arrow -> "\"shop." + arrow.group(1) + "\" -> " + arrow.group(2))
            .toList();
    assertThat(Files.readAllLines(directory.resolve("replication.dot")))
        .filteredOn(line -> line.contains("->"))
        .map(line -> line.strip().replaceFirst("-> \"\\w+\\.(\\w+).*", "-> $1"))
        .hasSize(3)
        .containsExactlyInAnyOrderElementsOf(drawn);
  }

  @Test
  @Order(2)
  void theToolDescribesOneCollectionAndPrintsJson() {
    String uri = node.uri("shop");
    assertThat(ToolRun.of("report", uri, "local.REPORT").out())
        .contains("Maximum Age: 30d0h", "Mirror Information:", "Collection Name: shop.ARCHIVE");
    assertThat(
            Document.parse(ToolRun.of("report", "--json", uri).out())
                .getList("links", Document.class))
        .extracting(link -> link.getString("kind"))
        .containsExactly("Mirror", "Source", "Source");
    ToolRun missing = ToolRun.of("report", "shop.NONE", uri);
    assertThat(missing.code()).isEqualTo(1);
    assertThat(missing.err()).isEqualTo("tapdb: no report: there is no collection shop.NONE");
    assertThat(ToolRun.of("report", uri, "--dot", directory + "/no/such.dot").err())
        .contains("cannot write");
    assertThat(ToolRun.of("report", uri, uri).code()).isEqualTo(2);
  }

  @Test
  @Order(3)
  void eachRowOfTheTableForNatsDoesWhatItSays() throws IOException {
    Map<String, String> effects = new LinkedHashMap<>();
    EFFECTS.lines().map(line -> line.split(" \\| ", 2)).forEach(row -> effects.put(row[0], row[1]));
    List<MatchResult> rows =
        ROW.matcher(section("start/from-nats-jetstream.md", "Streams")).results().toList();
    assertThat(rows).extracting(row -> row.group(1)).containsExactlyElementsOf(effects.keySet());
    for (MatchResult row : rows) {
      engine.eval("var last = " + row.group(2).replace("127.0.0.1:27117", node.host()), "page");
      String holds = "(" + effects.get(row.group(1)) + ")";
      String awaited = "for (let i = 0; i < " + ATTEMPTS + " && !" + holds + "; i++) sleep(50);";
      assertThat(engine.eval(awaited + holds, "test").toString())
          .as(row.group(1))
          .isEqualTo("true");
    }
  }
}
