// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.TestOutput;
import io.tapdb.shell.ToolRun;
import io.tapdb.shell.demo.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Types search.md, and the other forms of the shell's methods for search indexes. */
@Tag("full")
class SearchPageTest {
  private static final Path PAGE = Path.of(System.getProperty("tapdb.root"), "docs/use/search.md");
  private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w*)\\n(.*?)```");

  @Test
  void thePageSaysWhatTheShellPrints(@TempDir Path directory) throws Exception {
    ToolRun.silence();
    TestOutput output = new TestOutput();
    TestNode node = TestNode.start(directory, "--replSet", "rs0");
    try (TapClient client = node.client("shop");
        ScriptEngine engine = new ScriptEngine(output)) {
      engine.start(new ShellClient(client));
      String member = "{_id: 0, host: '" + node.host() + "'}";
      engine.eval(
          "rs.initiate({_id: 'rs0', members: ["
              + member
              + "]}); while (!db.hello().isWritablePrimary) { sleep(20) }",
          "test");
      UnaryOperator<String> type =
          script -> {
            new ResultPrinter(engine, output, ResultPrinter.Form.WHOLE)
                .print(engine.eval(script, "page"));
            return String.join("\n", output.take());
          };
      String printed = "";
      for (MatchResult block : BLOCK.matcher(Files.readString(PAGE)).results().toList()) {
        if (block.group(1).equals("js")) {
          printed = type.apply(block.group(2));
        } else if (block.group(1).isEmpty()) {
          assertThat(printed).isEqualToIgnoringWhitespace(block.group(2));
        }
      }

      assertThat(
              type.apply(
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
    } finally {
      node.close();
    }
  }
}
