// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.shell.ToolRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Passwords stay out of the process list, the history and messages. */
class SecretsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "db.createUser({user: 'a',\n pwd: 'x', roles: []})",
        "db.runCommand({updateUser: 'a', \"pwd\" : 'x'})",
        "db.auth('a', 'x')",
        "db.auth({user: 'a', pwd: 'x'})",
        "db.changeUserPassword('a', 'x')",
        "const pwd = 'x'",
        "connect('mongodb://a:x/y@host/db')",
        "connect('a:x@host:27017/db')",
        "new Mongo(\"a:x@host\")",
        "connect('host/db', 'a', 'x')",
        "Mongo('tapdb://host/?tlsCertificateKeyFilePassword=x')"
      })
  void aStatementWithAPasswordIsRecognised(String statement) {
    assertThat(Secrets.areIn(statement)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "db.createUser({user: 'a', pwd: passwordPrompt(), roles: []})",
        "db.auth('a')",
        "db.changeUserPassword('a', passwordPrompt())",
        "db.authors.find({mail: 'a@b'}, {name: 1})",
        "connect('host:27017/db', 'a', passwordPrompt())",
        "connect('tapdb://host:27017/db')"
      })
  void otherStatementsAreKept(String statement) {
    assertThat(Secrets.areIn(statement)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "shell a:geheim@host",
        "shell tapdb://a:geheim/@host",
        "shell tapdb://a:geheim@host/?x=1",
        "stat tapdb://host tapdb://a:geheim@host",
        "stat tapdb://host --pasword geheim",
        "stat --pwd=geheim",
        "stat -u a -p geheim -p geheim",
        "cluster start -p geheim",
        "export --collection c -p geheim"
      })
  void aWrongCommandLineIsNotRepeatedWithItsPassword(String line) {
    ToolRun run = ToolRun.of(line.split(" "));
    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).isNotEmpty().doesNotContain("geheim");
  }

  @Test
  void theLauncherMovesPasswordsToTheEnvironmentAndTheToolTakesThemBack() throws IOException {
    String[] typed =
        ("shell|tapdb://a:geheim@b|-u|a|-p|geheim '$x|-pgeheim|--password=geheim||--quiet"
                + "|--tlsCertificateKeyFilePassword|geheim|--eval|db.auth('a',\n'geheim')")
            .split("\\|", -1);
    String script =
        "source \"$0/dist/src/main/jvm/run.sh\"; hide_passwords \"$@\";"
            + " printf '%s|' \"${arguments[@]}\"; printf '\\0'; env -0";
    List<String> command = new ArrayList<>(List.of("bash", "-euc", script));
    command.add(System.getProperty("tapdb.root"));
    command.addAll(List.of(typed));
    byte[] output = new ProcessBuilder(command).start().getInputStream().readAllBytes();
    String[] parts = new String(output, StandardCharsets.UTF_8).split("\\|\0", 2);
    Map<String, String> environment = new HashMap<>();
    for (String variable : parts[1].split("\0", -1)) {
      environment.put(variable.split("=", 2)[0], variable.substring(variable.indexOf('=') + 1));
    }

    assertThat(parts[0]).contains("|-u|a|-p|", "||--quiet").doesNotContain("geheim");
    assertThat(Secrets.restore(parts[0].split("\\|", -1), environment::get)).isEqualTo(typed);
  }
}
