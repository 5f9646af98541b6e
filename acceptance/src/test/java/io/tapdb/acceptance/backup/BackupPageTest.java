// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.machines.Launcher;
import io.tapdb.harness.set.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: the practice at the end of docs/operate/restore.md works. Method: its shell blocks run as
 * one script in an empty directory, on free ports.
 */
class BackupPageTest {
  private static final Path PAGE =
      Path.of(System.getProperty("tapdb.root"), "docs/operate/restore.md");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\\n(.*?)^```$");
  private static final Pattern PORT = Pattern.compile("\\b2810(\\d)\\b");
  private static final int PORTS = 5;

  /** Ends what the script has started, also after a failure. */
  private static final String PRELUDE =
      """
      set -e
      trap 'kill $(jobs -p) 2>/dev/null || true; ./tapdb cluster stop --dir drill || true; wait' EXIT
      """;

  @TempDir private Path directory;

  @Test
  @Tag("release")
  @Timeout(600)
  void theRecipesDoWhatTheySay() throws IOException, InterruptedException {
    String recipes = Files.readString(PAGE).split("\n## Practise a recovery\n", -1)[1];
    String blocks =
        BLOCK.matcher(recipes).results().map(block -> block.group(1)).collect(Collectors.joining());
    int first = Ports.next(PORTS);
    String script =
        PORT.matcher(blocks).replaceAll(port -> "" + (first + Integer.parseInt(port.group(1))));
    Launcher.write(directory.resolve("tapdb"));
    Path output = directory.resolve("output");

    Process bash =
        new ProcessBuilder("bash", "-c", PRELUDE + script)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();

    int code = bash.waitFor();
    String said = Files.readString(output);
    assertThat(code).as(said).isZero();
    assertThat(said)
        .containsSubsequence(
            "Starting backup of set \"rs0\"",
            "no damage",
            "3 voters again",
            "1000 orders after the drill",
            "1000 orders before the mistake",
            "1 order in the new set");
  }
}
