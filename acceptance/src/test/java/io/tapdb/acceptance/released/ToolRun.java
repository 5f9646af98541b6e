// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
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
  private static final Set<String> OF_SERVER = Set.of("backup", "restore", "inspect", "user");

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
          OF_SERVER.contains(name) ? ofServer(name) : new CommandLine(new io.tapdb.shell.Main());
      boolean isNamed = tool.getSubcommands().containsKey(name);
      int code = tool.execute(Arrays.copyOfRange(arguments, isNamed ? 0 : 1, arguments.length));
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

  /** The command line of a tool that contains parts of a node, as its {@code main} builds it. */
  static CommandLine ofServer(String tool) {
    if (tool.equals("backup") || tool.equals("restore")) {
      return io.tapdb.server.backup.Main.commandLine();
    }
    try {
      Method build =
          Class.forName("io.tapdb.server." + tool + ".Main").getDeclaredMethod("commandLine");
      build.setAccessible(true);
      return (CommandLine) build.invoke(null);
    } catch (ReflectiveOperationException missing) {
      throw new LinkageError("there is no tool " + tool, missing);
    }
  }
}
