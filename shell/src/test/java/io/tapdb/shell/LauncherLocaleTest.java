// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Text outside ASCII reaches Java unchanged or is refused, whatever the locale is. */
class LauncherLocaleTest {
  private static final String TEXT = "Łódź 東京 🦆";

  /** The launcher of an installation whose every program is {@link Echo}. */
  private static final String LAUNCHER =
      """
      set -euo pipefail
      jvm_directory=$ROOT/dist/src/main/jvm
      source "$jvm_directory/flags.sh"
      source "$jvm_directory/run.sh"
      prepare() { current=$PWD launcher=none java_home=$PWD java_version=25; }
      mkdir -p bin
      echo none >node.classpath
      echo '#!/bin/bash
      exec "$JAVA" -XX:TieredStopAtLevel=1 -Dstdout.encoding=UTF-8 -cp "$CLASSES" "$MAIN" "${@: -1}"' >bin/java
      chmod +x bin/java
      """;

  @TempDir private Path directory;

  private record Run(int code, String output) {}

  /** Prints its argument, a variable, and the file that the argument names. */
  static final class Echo {
    private Echo() {}

    public static void main(String[] arguments) throws IOException {
      System.out.println(arguments[0]);
      System.out.println(System.getenv("TAPDB_PASSWORD"));
      System.out.println(Files.readString(Path.of(arguments[0])).strip());
    }
  }

  /** Runs a script from a file, because the locale of this process may know only ASCII. */
  private Run run(String script) throws Exception {
    Files.writeString(directory.resolve("script"), LAUNCHER + script);
    ProcessBuilder builder = new ProcessBuilder("bash", "script").directory(directory.toFile());
    builder.environment().clear();
    builder
        .environment()
        .putAll(
            Map.of(
                "ROOT", System.getProperty("tapdb.root"),
                "JAVA", System.getProperty("java.home") + "/bin/java",
                "CLASSES", System.getProperty("java.class.path"),
                "MAIN", Echo.class.getName()));
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Run(process.waitFor(), output);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "TZ=UTC",
        "LC_ALL=C",
        "LANG=xx_YY.UTF-8",
        "LANG=C.UTF-8 LC_TIME=xx_YY.UTF-8",
        "LANG=xx_YY.UTF-8 LC_PAPER=xx_YY LC_ALL=C.UTF-8"
      })
  void argumentsVariablesAndFileNamesArriveUnchanged(String locale) throws Exception {
    String script =
        """
        export %s TAPDB_PASSWORD='%s' 2>/dev/null
        echo found >"$TAPDB_PASSWORD"
        for command in export start; do (run_command $command "$TAPDB_PASSWORD"); done
        rm "$TAPDB_PASSWORD"
        """
            .formatted(locale, TEXT);

    assertThat(run(script)).isEqualTo(new Run(0, (TEXT + "\n" + TEXT + "\nfound\n").repeat(2)));
  }

  /** Latin-1, a truncated letter, an overlong form, a surrogate, and a code beyond Unicode. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "caf\\xe9",
        "a\\n\\xe6\\x9d",
        "\\xc0\\xaf",
        "\\xed\\xa0\\x80",
        "\\xf4\\x90\\x80\\x80"
      })
  void whatIsNotUtf8IsRefusedWithoutBeingShown(String bytes) throws Exception {
    String advice =
        " is not valid UTF-8; convert it, or name an installed locale with its encoding in LC_ALL\n";

    assertThat(run("run_command shell -p $'" + bytes + "'"))
        .isEqualTo(new Run(2, "tapdb: argument 3" + advice));
    assertThat(run("TAPDB_PASSWORD=$'" + bytes + "' run_command backup"))
        .isEqualTo(new Run(2, "tapdb: TAPDB_PASSWORD" + advice));
  }

  @Test
  void controlCharactersAndTheReplacementCharacterAreText() throws Exception {
    assertThat(run("choose_locale; check_texts $'\\x01\\t\\n\\x7f[\\\\ \\xef\\xbf\\xbd' ''"))
        .isEqualTo(new Run(0, ""));
  }

  @Test
  void aSystemWithoutUtf8TakesOnlyAscii() throws Exception {
    Run run = run("utf8_locales=(xx_YY.UTF-8); run_command import --file '" + TEXT + "'");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.output()).startsWith("tapdb: argument 3 has characters outside ASCII");
  }

  @Test
  void anInstalledLocaleWithAnotherEncodingIsKept() throws Exception {
    String script =
        "locale() { echo ISO-8859-1; }; choose_locale; check_texts $'caf\\xe9'; echo ${LC_ALL:-kept}";

    assertThat(run(script)).isEqualTo(new Run(0, "kept\n"));
  }

  @Test
  void theSystemSpeaksEnglishToANode() throws Exception {
    Run run = run("export LC_ALL=C.UTF-8 LANGUAGE=de LANG=fr_FR; speak_english; env");

    assertThat(run.output().lines().filter(line -> line.matches("(LC_|LANG).*")))
        .containsExactlyInAnyOrder("LANG=C.UTF-8", "LC_MESSAGES=C");
  }
}
