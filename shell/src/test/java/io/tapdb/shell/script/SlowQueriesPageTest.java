// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.TestOutput;
import io.tapdb.shell.ToolRun;
import io.tapdb.shell.demo.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Types slow-queries.md and its reference, and follows advice on names that look like code. */
@Tag("full")
class SlowQueriesPageTest {
  private static final Path PAGE =
      Path.of(System.getProperty("tapdb.root"), "docs/operate/slow-queries.md");
  private static final Path REFERENCE =
      Path.of(System.getProperty("tapdb.root"), "docs/reference/query-statistics.md");
  private static final Pattern BLOCK = Pattern.compile("(?s)```(js)?\\n(.*?)```");
  private static final TestOutput OUTPUT = new TestOutput();

  @TempDir private static Path directory;
  private static TestNode node;
  private static TapClient client;
  private static ScriptEngine engine;

  @BeforeAll
  static void start() throws Exception {
    ToolRun.silence();
    node = TestNode.start(directory);
    client = node.client("shop");
    engine = new ScriptEngine(OUTPUT);
    engine.start(new ShellClient(client));
  }

  @AfterAll
  static void stop() throws InterruptedException {
    engine.close();
    client.close();
    node.close();
  }

  private static String type(String script) {
    new ResultPrinter(engine, OUTPUT, ResultPrinter.Form.WHOLE).print(engine.eval(script, "page"));
    return String.join("\n", OUTPUT.take());
  }

  private static String withoutTimes(String advice) {
    return advice.replaceAll("\\d+ ms|\\d{4}-\\S+Z|\\S+:\\d+ has", "").strip();
  }

  @Test
  void thePageSaysWhatTheShellPrints() throws IOException {
    String pages = Files.readString(PAGE) + Files.readString(REFERENCE);
    List<String> blocks = BLOCK.matcher(pages).results().map(block -> block.group(2)).toList();

    type("db.adminCommand({setParameter: 1, indexAdviceWatchSeconds: 604800})");
    assertThat(withoutTimes(type(blocks.get(0)))).isEqualTo(withoutTimes(blocks.get(1)));
    assertThat(type(blocks.get(2))).contains("customer", "execCount");
    assertThat(type(blocks.get(3))).contains("?number").doesNotContain("customer", "orders");
  }

  @Test
  void namesStayTextInTheCommands() {
    String printed =
        type(
            """
            db.adminCommand({setParameter: 1, indexAdviceWatchSeconds: 0});
            var odd = db.getSiblingDB('odd').getCollection('a"); throw 1; ("\\\\\\n\\x1b[2J');
            var field = 'b": 1}); throw 2; //\\u2028é😀';
            var values = (i) => new Map([[field, i], ['__proto__', i], ['7', i]]);
            odd.insertMany(Array.from({length: 200}, (_, i) => values(i)));
            odd.createIndex({spare: 1}, {name: '"); throw 3; ("'});
            odd.find(new Map([[field, 5], ['__proto__', 5], ['7', {$gt: 0}]])).toArray();
            var advice = odd.indexAdvice();
            [...advice.create, ...advice.drop].forEach((one) => eval(one.command));
            advice
            """);

    assertThat(printed).contains("createIndex(new Map(", "dropIndex(").doesNotContain("\u001b");
    assertThat(
            type(
                "odd.getIndexes().map((one) => one.name).join() == `_id_,__proto___1_${field}_1_7_1`"))
        .isEqualTo("true");
    assertThat(type("odd.indexAdvice()")).contains("There is no index to create.");
  }
}
