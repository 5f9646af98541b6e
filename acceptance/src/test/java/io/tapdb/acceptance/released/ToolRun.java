// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import picocli.CommandLine;

/**
 * The result of a tool that ran in this process.
 *
 * @param code its exit code
 * @param out its standard output
 * @param err its standard error output
 */
public record ToolRun(int code, String out, String err) {
  private static final Set<String> OF_TOOLS = Set.of("backup", "restore", "inspect", "user");

  /** Runs a tool; the first argument is its name. */
  public static ToolRun of(String... arguments) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream toOut = new ByteArrayOutputStream();
    ByteArrayOutputStream toErr = new ByteArrayOutputStream();
    System.setOut(new PrintStream(toOut, true, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(toErr, true, StandardCharsets.UTF_8));
    try {
      String name = arguments[0];
      CommandLine tool =
          OF_TOOLS.contains(name)
              ? io.tapdb.tools.Main.commandLine()
              : new CommandLine(new io.tapdb.shell.Main());
      int code = tool.execute(arguments);
      tool.getOut().flush();
      return new ToolRun(
          code,
          toOut.toString(StandardCharsets.UTF_8).strip(),
          toErr.toString(StandardCharsets.UTF_8).strip());
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }
}
