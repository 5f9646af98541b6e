// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import io.tapdb.document.ErrorCode;
import io.tapdb.tools.backup.Terminal;
import io.tapdb.tools.migrate.move.Mover;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Side;
import io.tapdb.tools.migrate.side.Waits;
import io.tapdb.tools.migrate.state.Lease;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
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
    description = "Moves a running MongoDB into TapDB, or back; see docs/start/migrating.md.")
public final class MigrateCommand {
  private static final int EXIT_OK = 0;
  private static final int EXIT_FAILED = 1;

  /** A wrong command line, or a transient failure such as a cluster that cannot be reached. */
  private static final int EXIT_USAGE_OR_TRANSIENT = 2;

  @Spec private CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "shows this text")
  boolean help;

  /** The options of the commands that need one cluster only. */
  static final class OneSideOptions {
    @Option(names = "--at", required = true, paramLabel = "URI", description = "the cluster")
    String at;

    @Option(
        names = "--ns",
        paramLabel = "DB[.COLLECTION]",
        description = "only the move that began with these (default: all moves)")
    List<String> names = new ArrayList<>();

    @Option(names = "--json", description = "prints one JSON object a line")
    boolean json;

    @Option(
        names = {"-h", "--help"},
        usageHelp = true,
        description = "shows this text")
    boolean help;
  }

  @CommandLine.Command(
      sortOptions = false,
      description = "Says what will not carry over, and how long the copy may take.")
  int check(
      @Mixin MoveOptions options,
      @Option(
              names = "--log",
              paramLabel = "FILE",
              description = "also reads the slow queries in this log of MongoDB; may be repeated")
          List<Path> logs,
      @Option(names = "--reverse", description = "also tries the rights of the way back")
          boolean reverse) {
    if (reverse && options.to == null) {
      throw new ParameterException(spec.subcommands().get("check"), "--reverse needs --to");
    }
    List<Path> files = logs == null ? List.of() : logs;
    return execute("check", options, migration -> migration.check(files, reverse));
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
          boolean restart,
      @Option(
              names = "--drop-old-data",
              description = "on the way back, allows a new copy to drop data of the old cluster")
          boolean dropsOldData) {
    options.dropsOldData = dropsOldData;
    List<String> names = recopy == null ? List.of() : recopy;
    return execute("run", options, migration -> migration.run(names, restart));
  }

  @CommandLine.Command(
      sortOptions = false,
      description =
          "Shows the phase, the lag and how much oplog is left; fails if the move is lost or the target refuses something.")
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

  @CommandLine.Command(
      sortOptions = false,
      description = "Ends a move at one cluster, without the other; an origin takes writes again.")
  int abandon(@Mixin OneSideOptions options) {
    return execute(options, Takeover::abandon);
  }

  @CommandLine.Command(
      sortOptions = false,
      description = "Lets one cluster serve when the other is lost: with writes, and with expiry.")
  int takeover(@Mixin OneSideOptions options) {
    return execute(options, Takeover::serve);
  }

  private int execute(OneSideOptions options, Predicate<Takeover> command) {
    Report report = new Report(Terminal.of(spec.commandLine(), true), options.json);
    List<String> names = List.copyOf(new TreeSet<>(options.names));
    return exitCode(
        report,
        () -> {
          try (Side side = new Side("--at", options.at)) {
            return Waits.withRetries(
                report::warn, () -> command.test(new Takeover(side, names, report)));
          }
        });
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
    int code = exitCode(report, () -> connectAndRun(options, report, command));
    if (code == EXIT_USAGE_OR_TRANSIENT && name.equals("finish")) {
      report.warn("if a cluster is lost, tapdb migrate takeover --at URI needs only the other");
    }
    return code;
  }

  private static int exitCode(Report report, BooleanSupplier command) {
    try (report) {
      return command.getAsBoolean() ? EXIT_OK : EXIT_FAILED;
    } catch (Failure failure) {
      report.warn(failure.getMessage());
      return failure.isTransient() || failure.is(ErrorCode.FAILED_TO_PARSE)
          ? EXIT_USAGE_OR_TRANSIENT
          : EXIT_FAILED;
    } catch (Lease.Lost | Mover.Outdated overtaken) {
      report.warn(overtaken.getMessage());
      return EXIT_FAILED;
    }
  }

  private static boolean connectAndRun(
      MoveOptions options, Report report, Predicate<Migration> command) {
    if (options.to != null) {
      // report a malformed --to before waiting for a connection to the origin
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
