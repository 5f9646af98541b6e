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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types queries.md and search.md into a set of one, and the other forms of the shell's methods for
 * search indexes. On these pages, a block without a language is what the block before it prints.
 */
@Tag("full")
class TutorialPagesTest {
  private static final Path PAGES = Path.of(System.getProperty("tapdb.root"), "docs/use");
  private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w*)\\n(.*?)```");
  private static final TestOutput OUTPUT = new TestOutput();

  @TempDir private static Path directory;
  private static TestNode node;
  private static TapClient client;
  private static ScriptEngine engine;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    ToolRun.silence();
    node = TestNode.start(directory, "--replSet", "rs0");
    client = node.client("shop");
    engine = new ScriptEngine(OUTPUT);
    engine.start(new ShellClient(client));
    String member = "{_id: 0, host: '" + node.host() + "'}";
    engine.eval(
        "rs.initiate({_id: 'rs0', members: ["
            + member
            + "]}); while (!db.hello().isWritablePrimary) { sleep(20) }",
        "test");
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

  private static void assertPrintsItsResults(String page) throws IOException {
    List<MatchResult> blocks =
        BLOCK.matcher(Files.readString(PAGES.resolve(page))).results().toList();
    assertThat(blocks).map(block -> block.group(1)).contains("js", "");
    String printed = "";
    for (MatchResult block : blocks) {
      if (block.group(1).equals("js")) {
        printed = type(block.group(2));
      } else if (block.group(1).isEmpty()) {
        assertThat(printed).isEqualToIgnoringWhitespace(block.group(2));
      }
    }
  }

  @Test
  void thePageOnQueriesSaysWhatTheShellPrints() throws IOException {
    assertPrintsItsResults("queries.md");
  }

  @Test
  void thePageOnSearchSaysWhatTheShellPrints() throws IOException {
    assertPrintsItsResults("search.md");

    assertThat(
            type(
                """
                var none = {mappings: {}};
                var names = [db.products.createSearchIndex('a', none), db.products.createSearchIndex({name: 'b', definition: none}),
                  ...db.products.createSearchIndexes([{name: 'c', type: 'search', definition: none}])];
                db.products.updateSearchIndex('a', {mappings: {dynamic: true}});
                db.products.dropSearchIndex('b');
                db.nothing.dropSearchIndex('b');
                [...names, db.products.getSearchIndexes().length, db.products.getSearchIndexes('a')[0].latestDefinition.mappings.dynamic].join()
                """))
        .isEqualTo("a,b,c,4,true");
  }
}
