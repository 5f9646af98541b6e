// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Refuses {@code --auth=$UNSET}, which the library would take for {@code --auth=false}. */
public final class EmptyFlags {
  private EmptyFlags() {}

  /** Throws if a flag of the command or of a subcommand has an empty value. */
  public static void refuse(ParseResult parsed) {
    List<String> given = parsed.expandedArgs();
    for (CommandLine command : parsed.asCommandLineList()) {
      for (OptionSpec option : command.getCommandSpec().options()) {
        for (String name : option.names()) {
          if (option.typeInfo().isBoolean() && given.contains(name + "=")) {
            throw new ParameterException(
                command, "Invalid value for option '" + name + "': '' is not a boolean");
          }
        }
      }
    }
  }
}
