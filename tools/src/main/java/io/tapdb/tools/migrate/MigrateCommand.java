// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import io.tapdb.document.ErrorCode;
import io.tapdb.tools.backup.Terminal;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Side;
import io.tapdb.tools.migrate.state.Lease;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code tapdb migrate}: reads the command line, and connects. */
@CommandLine.Command(
    name = "migrate",
    synopsisSubcommandLabel = "COMMAND",
    description = "Moves a running MongoDB into TapDB, or back; see docs/migrating.md.")
public final class MigrateCommand {
  @Spec private CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "shows this text")
  boolean help;

  @CommandLine.Command(
      sortOptions = false,
      description = "Says what will not carry over, and how long the copy may take.")
  int check(
      @Mixin MoveOptions options,
      @Option(
              names = "--log",
              paramLabel = "FILE",
              description = "also reads the slow queries in this log of MongoDB; may be repeated")
          List<Path> logs) {
    return execute("check", options, migration -> migration.check(logs == null ? List.of() : logs));
  }

  @CommandLine.Command(
      sortOptions = false,
      description = "Copies, then follows until the move is finished; run again, it goes on.")
  int run(
      @Mixin MoveOptions options,
      @Option(
              names = "--recopy",
              paramLabel = "DB[.COLLECTION]",
              description = "drops this at the target and copies it again; may be repeated")
          List<String> recopy,
      @Option(
              names = "--restart",
              description = "drops all that this move has copied, and begins anew")
          boolean restart) {
    return execute(
        "run", options, migration -> migration.run(recopy == null ? List.of() : recopy, restart));
  }

  @CommandLine.Command(
      sortOptions = false,
      description = "Shows the phase, the progress and the lag.")
  int status(@Mixin MoveOptions options) {
    return execute("status", options, Migration::status);
  }

  @CommandLine.Command(
      sortOptions = false,
      description = "Compares documents and definitions, and names what differs.")
  int verify(@Mixin MoveOptions options) {
    return execute("verify", options, Migration::verify);
  }

  @CommandLine.Command(
      sortOptions = false,
      description =
          "Verifies, stops writes at the origin, waits for the rest, and says what to switch.")
  int finish(
      @Mixin MoveOptions options,
      @Option(
              names = "--reverse",
              description = "then lets the origin follow the target, until it is stopped")
          boolean reverse) {
    return execute("finish", options, migration -> migration.finish(reverse));
  }

  private int execute(String name, MoveOptions options, Predicate<Migration> command) {
    CommandLine line = spec.subcommands().get(name);
    if (options.to == null && !name.equals("check")) {
      throw new ParameterException(line, "Missing required option: '--to=URI'");
    }
    if (Double.isNaN(options.maxRate) || options.maxRate <= 0) {
      throw new ParameterException(line, "--max-rate must be more than 0");
    }
    Report report = new Report(Terminal.of(line, options.noProgress), options.json);
    try (report) {
      return connected(options, report, command) ? 0 : 1;
    } catch (Failure failure) {
      report.warn(failure.getMessage());
      return failure.passes() || failure.is(ErrorCode.FAILED_TO_PARSE) ? 2 : 1;
    } catch (Lease.Lost lost) {
      report.warn(lost.getMessage());
      return 1;
    }
  }

  private static boolean connected(
      MoveOptions options, Report report, Predicate<Migration> command) {
    if (options.to != null) {
      // a mistake in it shows before the origin is waited for
      var unused = Side.parse("--to", options.to);
    }
    try (Side origin = new Side("--from", options.from);
        Side target = options.to == null ? null : new Side("--to", options.to)) {
      if (target != null && origin.identity().matches(target.identity())) {
        throw Failure.lasting("--from and --to are the same cluster");
      }
      return command.test(new Migration(origin, target, options, report));
    }
  }
}
