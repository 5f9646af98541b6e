// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import io.tapdb.proto.spelling.SpacedLists;
import io.tapdb.proto.spelling.Spelling;
import io.tapdb.server.config.MongodFlags;
import java.security.Security;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Entry point of the server process: {@code tapdb start}. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    forgetAddressesSoon();
    // a connection keeps the certificate that it began with
    System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
    ShutdownHook end = new ShutdownHook();
    end.install();
    int exitCode = commandLine(end).execute(arguments);
    end.disable();
    System.exit(exitCode);
  }

  /**
   * Limits how long the JVM caches host names. A member may restart at another address, and the
   * default would keep the old one for half a minute. Expired addresses are used only while no name
   * server answers.
   */
  private static void forgetAddressesSoon() {
    Security.setProperty("networkaddress.cache.ttl", "1");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    Security.setProperty("networkaddress.cache.stale.ttl", "600");
  }

  /** The command, with invalid options reported in one line. */
  static CommandLine commandLine(ShutdownHook end) {
    CommandLine line = new CommandLine(new StartCommand(end));
    SecurityFlags.addTo(line.getCommandSpec());
    MongodFlags.addTo(line.getCommandSpec());
    line.setParameterExceptionHandler(
        (refused, given) -> {
          System.err.println("tapdb: " + reason(refused, given) + "; see tapdb start --help");
          return 2;
        });
    return line;
  }

  /** What is wrong, with the option that probably was meant. */
  private static String reason(ParameterException refused, String[] given) {
    if (!(refused instanceof UnmatchedArgumentException unknown)) {
      return refused.getMessage();
    }
    Optional<String> spaced =
        SpacedLists.advice(
            List.of(given),
            unknown.getUnmatched().getFirst(),
            option -> takesList(refused, option));
    if (spaced.isPresent()) {
      return spaced.get();
    }
    String typed = unknown.getUnmatched().getFirst().split("=", 2)[0];
    String beginning = typed.substring(0, Math.min(typed.length(), 3));
    Set<String> options = refused.getCommandLine().getCommandSpec().optionsMap().keySet();
    return (hasPassword(given) ? discreetly(typed) : refused.getMessage())
        + Spelling.nearest(
                typed, options.stream().filter(each -> each.startsWith(beginning)).toList())
            .map(meant -> "; did you mean " + meant + "?")
            .orElse("");
  }

  private static boolean takesList(ParameterException refused, String name) {
    OptionSpec option = refused.getCommandLine().getCommandSpec().findOption(name);
    return option != null && option.paramLabel().endsWith(",...");
  }

  private static boolean hasPassword(String[] arguments) {
    return Stream.of(arguments)
        .anyMatch(each -> each.matches("(?is)-[^=]*(pas+w|pwd|token|secret).*"));
  }

  /** Names no value: the line ends up in logs, and the value may be that of a misspelt option. */
  private static String discreetly(String unmatched) {
    return unmatched.startsWith("--")
        ? "Unknown option: '" + unmatched + "'"
        : "an argument belongs to no option; put a password with spaces in quotes";
  }
}
