// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.machines.Launcher;
import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.product.MongoDb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Types the shell blocks of the migration guides as they stand, each in a terminal of its own. */
record Page(Path directory, String oldUri, String newUri) {
  private static final Path GUIDES = Path.of(System.getProperty("tapdb.root"), "docs/start");
  private static final List<String> FILES =
      List.of("migrating.md", "migrating-live.md", "migrating-back.md");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\\n(.*?)^```$");

  /** Puts the program {@code tapdb} into the directory. */
  static Page in(Path directory, String oldUri, String newUri) throws IOException {
    Launcher.write(directory.resolve("tapdb"));
    return new Page(directory, oldUri, newUri);
  }

  /** The text between a heading and the next, of any level. */
  static String section(String heading) throws IOException {
    StringBuilder text = new StringBuilder();
    for (String file : FILES) {
      text.append(Files.readString(GUIDES.resolve(file)));
    }
    return text.toString().split("\n#+ " + heading + "\n", -1)[1].split("\n#+ ", -1)[0];
  }

  static List<String> blocks(String heading, int count) throws IOException {
    List<String> blocks =
        BLOCK.matcher(section(heading)).results().map(block -> block.group(1)).toList();
    assertThat(blocks).as("the blocks under " + heading).hasSize(count);
    return blocks;
  }

  ToolProcess type(String block) throws IOException {
    ProcessBuilder bash = new ProcessBuilder("bash", "-ec", block).directory(directory.toFile());
    String tools = MongoDb.installed().map(found -> found.mongod().getParent() + ":").orElse("");
    String path = directory + ":" + tools + System.getenv("PATH");
    bash.environment().putAll(Map.of("OLD", oldUri, "NEW", newUri, "PATH", path));
    return ToolProcess.of(bash);
  }

  /** Types a block that must end with that code, and returns what it says. */
  String complete(String block, int exitCode) throws IOException, InterruptedException {
    try (ToolProcess terminal = type(block)) {
      Move.awaitExit(terminal, exitCode);
      return String.join("\n", terminal.lines());
    }
  }
}
