// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.user;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tapdb user}, which only groups its subcommands. */
@Command(
    name = "user",
    description = "Changes users without a connection.",
    subcommands = ResetCommand.class)
public final class UserCommand {
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "shows this text")
  boolean help;
}
