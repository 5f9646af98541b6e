// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.tools.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of {@code tapdb backup} or {@code tapdb restore}, run in this process.
 *
 * @param code its exit code
 */
public record Tool(int code, String out, String err) {
  /** Runs a tool; arguments are taken as their text. */
  public static Tool run(Object... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        Main.commandLine()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
    return new Tool(code, out.toString(), err.toString());
  }

  /** Runs a tool that must succeed, and returns its lines. */
  public static List<String> ok(Object... arguments) {
    Tool run = run(arguments);
    assertThat(run.code()).as("%s", run).isZero();
    return run.out().lines().toList();
  }

  /** Runs a tool that must fail with that code, and returns its messages. */
  public static String fails(int code, Object... arguments) {
    Tool run = run(arguments);
    assertThat(run.code()).as("%s", run).isEqualTo(code);
    assertThat(run.err()).startsWith("tapdb: ");
    return run.err();
  }
}
