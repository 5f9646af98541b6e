// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.backup.client.BackupDirectory;
import io.tapdb.backup.client.KeepRule;
import io.tapdb.backup.client.KeepTimes;
import io.tapdb.backup.client.PrunePlan;
import io.tapdb.backup.client.Pruning;
import io.tapdb.backupstore.disk.ObjectBackups.Use;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The options of {@code tapdb backup} that say what stays, and those that act on it without a
 * backup.
 */
final class KeepOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--keep-for",
      paramLabel = "TIME",
      converter = Window.class,
      description = "keeps all that restores a moment of the last TIME, such as 7d or 36h")
  private Duration window = Duration.ZERO;

  @Option(
      names = "--keep-daily",
      paramLabel = "N",
      description = "keeps the last backup of each of N days")
  private Integer daily;

  @Option(
      names = "--keep-weekly",
      paramLabel = "N",
      description = "keeps the last backup of each of N weeks")
  private Integer weekly;

  @Option(
      names = "--keep-monthly",
      paramLabel = "N",
      description = "keeps the last backup of each of N months")
  private Integer monthly;

  @Option(
      names = "--keep",
      paramLabel = "N",
      description =
          "keeps the newest N backups, and all since the oldest of them. Those that --follow takes do not"
              + " count; a follower itself also keeps N days (default: all)")
  private Integer count;

  @Option(
      names = "--prune",
      description = "takes no backup, but removes what the options above do not keep")
  private boolean prune;

  @Option(names = "--dry-run", description = "with --prune: only shows what would be removed")
  private boolean dryRun;

  @Option(
      names = "--hold",
      description = "takes no backup, but has no tool remove anything from now on")
  private boolean hold;

  @Option(names = "--release-hold", description = "takes no backup, but ends --hold")
  private boolean release;

  /**
   * Reads a duration. There is no unit {@code m}, which means months to restic and minutes to most.
   */
  static final class Window implements CommandLine.ITypeConverter<Duration> {
    private static final Pattern PART = Pattern.compile("(\\d{1,6})(w|d|h|min|s)");
    private static final Map<String, Duration> UNITS =
        Map.of(
            "w",
            Duration.ofDays(7),
            "d",
            Duration.ofDays(1),
            "h",
            Duration.ofHours(1),
            "min",
            Duration.ofMinutes(1),
            "s",
            Duration.ofSeconds(1));

    @Override
    public Duration convert(String text) {
      Duration sum =
          PART.matcher(text)
              .results()
              .map(part -> UNITS.get(part.group(2)).multipliedBy(Long.parseLong(part.group(1))))
              .reduce(Duration.ZERO, Duration::plus);
      if (sum.isZero() || !text.matches("(?:" + PART + "){1,5}")) {
        throw new CommandLine.TypeConversionException(
            "'" + text + "' is not a time such as 7d or 1d12h; the units are w, d, h, min and s");
      }
      return sum;
    }
  }

  KeepRule rule() {
    return KeepRule.of(positive("--keep", count))
        .and(
            new KeepTimes(
                window.toMillis(),
                positive("--keep-daily", daily),
                positive("--keep-weekly", weekly),
                positive("--keep-monthly", monthly)));
  }

  private int positive(String option, Integer value) {
    refuseIf(value != null && value < 1, option + " must be at least 1, not " + value);
    return value == null ? 0 : value;
  }

  /** The option that asks for something else than a backup. */
  Optional<String> action() {
    refuseIf(dryRun && !prune, "--dry-run needs --prune");
    refuseIf(
        (hold && release) || (prune && (hold || release)),
        "--prune, --hold and --release-hold exclude each other");
    refuseIf(
        prune && rule().keepsAll(),
        "--prune needs --keep-for or another option that says what stays");
    refuseIf(
        (hold || release) && !rule().keepsAll(),
        "a hold is for everything, so give no option that says what stays");
    return Optional.ofNullable(
        prune ? "--prune" : hold ? "--hold" : release ? "--release-hold" : null);
  }

  /** Carries out the {@link #action}. A mistyped place is refused, and not created. */
  void act(Place place, Terminal terminal) throws IOException {
    BackupDirectory existing = place.open(Use.READ, warning -> {});
    if (prune ? existing.names().isEmpty() : !existing.hasRemains()) {
      throw existing.nothingComplete();
    }
    long now = System.currentTimeMillis();
    if (dryRun) {
      show(PrunePlan.of(existing, rule(), now), terminal);
    } else if (prune) {
      show(Pruning.run(place.open(Use.BACKUP, terminal::warn), rule(), now), terminal);
    } else {
      place.open(Use.BACKUP, terminal::warn).hold(hold);
      terminal.say(
          hold
              ? "Nothing is removed from " + place + " until --release-hold"
              : "Old backups can be removed from " + place + " again");
    }
  }

  private void show(PrunePlan plan, Terminal terminal) {
    plan.warnings().forEach(terminal::warn);
    for (PrunePlan.Verdict each : plan.verdicts()) {
      terminal.say(
          each.stays()
              ? "keep    " + each.backup() + "  " + each.reason()
              : "remove  " + each.backup());
    }
    terminal.say(
        (dryRun ? "Would remove " : "Removed ")
            + HumanReadable.count(plan.dropped().size(), "backup")
            + " and "
            + HumanReadable.bytes(plan.bytes())
            + ", which leaves:");
    SpanListing.lines(plan.after()).forEach(terminal::say);
  }

  private void refuseIf(boolean wrong, String message) {
    if (wrong) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }
}
