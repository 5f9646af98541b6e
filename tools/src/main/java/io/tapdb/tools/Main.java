// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Printable;
import io.tapdb.document.TapdbException;
import io.tapdb.proto.spelling.Spelling;
import io.tapdb.server.config.EmptyFlags;
import io.tapdb.server.log.ServerLog;
import io.tapdb.shell.cli.Secrets;
import io.tapdb.shell.cli.SpacedList;
import io.tapdb.tools.backup.BackupCommand;
import io.tapdb.tools.backup.DirectoryDisk;
import io.tapdb.tools.backup.RestoreCommand;
import io.tapdb.tools.backup.SmallHeap;
import io.tapdb.tools.backup.Starvation;
import io.tapdb.tools.inspect.InspectCommand;
import io.tapdb.tools.migrate.MigrateCommand;
import io.tapdb.tools.user.UserCommand;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * Entry point of {@code tapdb backup}, {@code restore}, {@code migrate}, {@code inspect} and {@code
 * user}.
 */
@CommandLine.Command(
    name = "tapdb",
    subcommands = {
      BackupCommand.class,
      RestoreCommand.class,
      MigrateCommand.class,
      InspectCommand.class,
      UserCommand.class
    })
public final class Main {
  private static final int FAILED = 1;
  private static final int CANNOT_CONNECT = 2;

  private Main() {}

  public static void main(String[] arguments) {
    // newer JDKs have a console also for piped input
    System.setProperty("jdk.console", "java.base");
    ServerLog.silence();
    if (arguments.length > 0 && arguments[0].equals("restore")) {
      SmallHeap.keep();
    } else if (arguments.length > 0 && arguments[0].equals("backup")) {
      Starvation.watch(List.of(arguments));
    }
    // a password may begin with @, so tools that take one do not read arguments from @files
    CommandLine line = commandLine().setExpandAtFiles(!connects(List.of(arguments)));
    // straight to the file descriptor, so that a closed pipe is noticed
    PrintWriter listing =
        new PrintWriter(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8);
    line.getSubcommands().get("inspect").setOut(listing);
    int exitCode = line.execute(Secrets.restore(arguments, System::getenv));
    listing.flush();
    System.exit(exitCode);
  }

  /** Whether the arguments name a tool that takes passwords. */
  private static boolean connects(List<String> arguments) {
    return !arguments.isEmpty()
        && Set.of("backup", "restore", "migrate").contains(arguments.getFirst());
  }

  /** The tools, with invalid options and failures reported in one line. */
  public static CommandLine commandLine() {
    CommandLine line = new CommandLine(new Main()).setExpandAtFiles(false);
    line.setExecutionStrategy(
        parsed -> {
          if (connects(parsed.originalArgs())) {
            EmptyFlags.refuse(parsed);
          }
          return new CommandLine.RunLast().execute(parsed);
        });
    line.setParameterExceptionHandler(
        (refused, given) -> {
          String tool = refused.getCommandLine().getCommandSpec().qualifiedName();
          String reason = connects(List.of(given)) ? discreetReason(refused) : refused.getMessage();
          line.getErr()
              .println(
                  "tapdb: "
                      + SpacedList.advice(refused, given).orElse(reason)
                      + "; see "
                      + tool
                      + " --help");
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
  private static String discreetReason(ParameterException refused) {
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
        + Spelling.nearest(typed, options).map(meant -> "; did you mean " + meant + "?").orElse("");
  }
}
