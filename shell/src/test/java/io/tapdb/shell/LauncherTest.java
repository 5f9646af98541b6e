// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.shell.cli.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher script, as far as it needs no build. */
class LauncherTest {
  private static final Path SCRIPT = Path.of(System.getProperty("tapdb.root"), "tapdb");

  private record Run(int code, String out, String err) {}

  private static Run run(Path script, String... arguments) throws Exception {
    return run(script, Map.of(), arguments);
  }

  private static Run run(Path script, Map<String, String> environment, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("bash", script.toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(environment);
    Process process = builder.start();
    process.getOutputStream().close();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Run(process.waitFor(), out.strip(), err.strip());
  }

  @Test
  void tellsItsVersionWithoutABuild() throws Exception {
    assertThat(run(SCRIPT, "--version")).isEqualTo(new Run(0, "tapdb " + Version.TEXT, ""));
  }

  @Test
  void tellsItsCommands() throws Exception {
    Run help = run(SCRIPT, "--help");

    assertThat(help.code()).isZero();
    assertThat(help.out()).contains("start", "shell", "import", "export", "demo", "stat", "top");
  }

  @Test
  void refusesWhatDoesNotExist() throws Exception {
    assertThat(run(SCRIPT, "dance").err()).contains("there is no command 'dance'");
    assertThat(run(SCRIPT).code()).isEqualTo(2);
  }

  @Test
  void findsItsDirectoryThroughALink(@TempDir Path elsewhere) throws Exception {
    Path link = Files.createSymbolicLink(elsewhere.resolve("tap"), SCRIPT);

    assertThat(run(link, "--version").out()).isEqualTo("tapdb " + Version.TEXT);
  }
}
