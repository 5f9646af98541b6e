// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.shell.cli.Passwords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Goal: a terminal without control sequences gets one prompt, and does not show the password. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
class DumbTerminalTest {
  private static final String SCRIPT = "/usr/bin/script";

  /** Asks as the interactive shell does. */
  static final class Asker {
    private Asker() {}

    public static void main(String[] arguments) throws IOException {
      try (Terminal terminal = TerminalBuilder.builder().system(true).build()) {
        TypeAhead typeAhead = new TypeAhead(terminal);
        System.out.println("length " + InteractiveShell.askPassword(terminal).length());
        typeAhead.close();
      }
    }
  }

  @Test
  void thePasswordIsAskedOnceAndNotShown() throws IOException {
    assumeTrue(Files.isExecutable(Path.of(SCRIPT)), "no script");
    String java = "\"$JAVA\" -XX:TieredStopAtLevel=1 '" + Asker.class.getName() + "'";
    ProcessBuilder command = new ProcessBuilder(SCRIPT, "-qc", java, "/dev/null");
    command.environment().put("TERM", "dumb");
    command.environment().put("SHELL", "/bin/sh");
    command.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
    command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Process process = command.redirectErrorStream(true).start();
    StringBuilder screen = new StringBuilder();
    try (InputStream shown = process.getInputStream()) {
      while (screen.indexOf(Passwords.PROMPT) < 0) {
        int next = shown.read();
        assertThat(next).as("%s", screen).isNotNegative();
        screen.append((char) next);
      }
      process.getOutputStream().write("hunter2\n".getBytes(UTF_8));
      process.getOutputStream().flush();
      screen.append(new String(shown.readAllBytes(), UTF_8));
    } finally {
      process.destroyForcibly();
    }

    assertThat(screen.toString())
        .containsOnlyOnce(Passwords.PROMPT)
        .contains("length 7")
        .doesNotContain("hunter2", "\u001b");
  }
}
