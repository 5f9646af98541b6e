// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.backup;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Printable;
import io.tapdb.document.TapdbException;
import io.tapdb.server.config.EmptyFlags;
import io.tapdb.server.config.SimilarNames;
import io.tapdb.server.log.ServerLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Entry point of {@code tapdb backup} and {@code tapdb restore}. */
@CommandLine.Command(
    name = "tapdb",
    subcommands = {BackupCommand.class, RestoreCommand.class})
public final class Main {
  /** How the launcher marks an argument with a password, which it has moved to the environment. */
  private static final Pattern MOVED = Pattern.compile("\\$TAPDB_ARGUMENT_\\d+");

  private static final int FAILED = 1;
  private static final int CANNOT_CONNECT = 2;

  private Main() {}

  public static void main(String[] arguments) {
    // newer JDKs have a console also for piped input
    System.setProperty("jdk.console", "java.base");
    ServerLog.silence();
    System.exit(
        commandLine().execute(Stream.of(arguments).map(Main::typed).toArray(String[]::new)));
  }

  private static String typed(String argument) {
    String moved = MOVED.matcher(argument).matches() ? System.getenv(argument.substring(1)) : null;
    return moved == null ? argument : moved;
  }

  /** The tools, with invalid options and failures reported in one line. */
  public static CommandLine commandLine() {
    CommandLine line = new CommandLine(new Main()).setExpandAtFiles(false);
    line.setExecutionStrategy(
        parsed -> {
          EmptyFlags.refuse(parsed);
          return new CommandLine.RunLast().execute(parsed);
        });
    line.setParameterExceptionHandler(
        (refused, given) -> {
          String tool = refused.getCommandLine().getCommandSpec().qualifiedName();
          line.getErr().println("tapdb: " + reason(refused) + "; see " + tool + " --help");
          return CommandLine.ExitCode.USAGE;
        });
    line.setExecutionExceptionHandler(
        (failure, command, parsed) -> {
          Throwable cause = failure instanceof UncheckedIOException ? failure.getCause() : failure;
          if (!(cause instanceof IOException || cause instanceof TapdbException)) {
            throw failure;
          }
          line.getErr().println("tapdb: " + Printable.line(DirectoryDisk.explain(cause)));
          return cause instanceof TapdbException refused
                  && refused.code() == ErrorCode.HOST_UNREACHABLE
              ? CANNOT_CONNECT
              : FAILED;
        });
    return line;
  }

  /** Names no argument but an option, because it may be a password. */
  private static String reason(ParameterException refused) {
    if (!(refused instanceof CommandLine.UnmatchedArgumentException unknown)) {
      return refused.getMessage();
    }
    String typed = unknown.getUnmatched().getFirst().split("=", 2)[0];
    if (!typed.startsWith("--")) {
      return "an argument belongs to no option";
    }
    Set<String> options = refused.getCommandLine().getCommandSpec().optionsMap().keySet();
    return "Unknown option: '"
        + typed
        + "'"
        + SimilarNames.closest(typed, options.stream())
            .map(meant -> "; did you mean " + meant + "?")
            .orElse("");
  }
}
