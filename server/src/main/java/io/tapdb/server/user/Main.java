// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.user;

import picocli.CommandLine;

/** Entry point of {@code tapdb user}. */
@CommandLine.Command(
    name = "tapdb user",
    description = "Changes users without a connection.",
    subcommands = ResetCommand.class)
public final class Main {
  @CommandLine.Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "shows this text")
  boolean help;

  private Main() {}

  public static void main(String[] arguments) {
    // newer JDKs have a console also for piped input, which would ask for the password twice
    System.setProperty("jdk.console", "java.base");
    System.exit(commandLine().execute(arguments));
  }

  /** The command, with invalid options reported in one line. */
  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new Main());
    line.setParameterExceptionHandler(
        (refused, given) -> {
          line.getErr().println("tapdb: " + refused.getMessage() + "; see tapdb user reset --help");
          return CommandLine.ExitCode.USAGE;
        });
    return line;
  }
}
