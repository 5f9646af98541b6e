// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.TestOutput;
import io.tapdb.shell.ToolRun;
import io.tapdb.shell.demo.TestNode;
import io.tapdb.shell.script.ResultPrinter;
import io.tapdb.shell.script.ScriptEngine;
import io.tapdb.shell.script.ShellClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The session of time-series.md, typed into a real node. */
@Timeout(120)
@Tag("full")
class TimeSeriesPageTest {
  private static final Path PAGE =
      Path.of(System.getProperty("tapdb.root"), "docs/use/time-series.md");
  private static final Pattern TYPED =
      Pattern.compile("(?m)^(?:\\$|test>) (.*)\\n((?:(?!\\$ |test> |```).*\\n)*+)");

  @TempDir private Path directory;

  private static String comparable(String output) {
    return output.replaceAll("in [\\d.]+ s", "").replaceAll("\\s+", " ").strip();
  }

  private ToolRun tool(TestNode node, String line) {
    String arguments = line.replace("./tapdb ", "").replace("--file ", "--file " + directory + "/");
    return ToolRun.of((arguments + " " + node.uri("test")).split(" ", -1));
  }

  @Test
  void theSessionPrintsWhatThePageShows() throws Exception {
    ToolRun.silence();
    TestOutput output = new TestOutput();
    List<MatchResult> lines =
        TYPED.matcher(Files.readString(PAGE).replace("\n... ", "")).results().toList();
    Files.writeString(directory.resolve("prices.csv"), lines.getFirst().group(2));
    TestNode node = TestNode.start(directory);
    try (TapClient client = node.client("test");
        ScriptEngine engine = new ScriptEngine(output)) {
      engine.start(new ShellClient(client));
      String load = lines.get(1).group(1);
      for (String variant :
          List.of(load, load.replace(" --granularity minutes", ""), load + " --drop")) {
        assertThat(comparable(tool(node, variant).err()))
            .isEqualTo(comparable(lines.get(1).group(2)));
      }
      assertThat(tool(node, load.replace("security", "volume")).err())
          .contains("different options");
      assertThat(tool(node, load.replace("field time", "field Date") + " --drop").err())
          .contains("'Date' must be a date", "not dropped");
      for (MatchResult line : lines.subList(3, lines.size())) {
        new ResultPrinter(engine, output, ResultPrinter.Form.WHOLE)
            .print(engine.eval(line.group(1), "page"));
        assertThat(comparable(String.join("\n", output.take())))
            .as(line.group(1))
            .isEqualTo(comparable(line.group(2)));
      }
      engine.eval("db.printCollectionStats()", "test");
      assertThat(output.take()).contains("prices").doesNotContain("system.buckets.prices");
    } finally {
      node.close();
    }
  }
}
