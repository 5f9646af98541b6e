// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.backup;

import io.tapdb.sim.life.backup.BackupCli.RestoreFailedException;
import io.tapdb.sim.life.backup.BackupCli.Restored;
import io.tapdb.sim.life.backup.BackupCli.Span;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Guarantee;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Checks {@link Guarantee#RESTORES}: a backup, and every moment that {@code --check} lists,
 * restores the state as of that moment. Results are judged at the end of the day, when the history
 * knows which writes were rolled back.
 *
 * <p>The state must always be that of the oplog entry which the restore reports. Its date may be
 * wrong by as much as a clock has been.
 */
final class RestoreChecker {
  /** How long a primary that is cut off may go on reporting that nothing was written. */
  private static final long STALE_PRIMARY_MILLIS = 30_000;

  private final Deployment deployment;
  private final BackupCli cli;
  private final WriteHistory history;
  private final RandomGenerator random;
  private final List<Supplier<Optional<String>>> verdicts = new ArrayList<>();
  private final Set<Long> restoredEnds = new HashSet<>();

  RestoreChecker(Deployment deployment, BackupCli cli, WriteHistory history) {
    this.deployment = deployment;
    this.cli = cli;
    this.history = history;
    this.random = deployment.newRandom();
  }

  /** The result of {@code --check}, which must find no damage. */
  List<Span> spans() {
    try {
      return cli.check();
    } catch (RestoreFailedException failed) {
      throw deployment.broken(Guarantee.RESTORES, "--check fails: %s", failed.reason());
    }
  }

  /** Restores a backup as of its own moment. */
  void restore(Backup backup) {
    String options = "--backup " + backup.name();
    try {
      Restored restored = cli.restoreBackup(backup.name(), ArticleWriter.NAMESPACE);
      expectTimestamp(options, restored);
      // other entries may follow a backup's last one within its millisecond
      expectDates(options, restored, backup.millis() - 1, backup.millis());
    } catch (RestoreFailedException failed) {
      throw deployment.broken(Guarantee.RESTORES, "%s fails: %s", options, failed.reason());
    }
  }

  /** Restores a moment of a span; empty if wrong clocks have put it out of range. */
  Optional<Restored> restore(Span span, long millis) {
    String options = "--until " + Instant.ofEpochMilli(millis);
    try {
      Restored restored = cli.restoreUntil(millis, ArticleWriter.NAMESPACE);
      expectTimestamp(options, restored);
      long certain =
          history.mayFailOverAfter(restored.timestamp())
              ? span.endMillis() - STALE_PRIMARY_MILLIS
              : millis;
      expectDates(options, restored, Math.min(millis - 1, certain), millis);
      return Optional.of(restored);
    } catch (RestoreFailedException failed) {
      // a clock that was ahead may have dated the span's end, and one that was behind a later
      // backup
      long certainEnd = span.endMillis() - 2 * deployment.faults().maxClockErrorMillis();
      if (!failed.isOutOfRange() || millis <= certainEnd) {
        throw deployment.broken(
            Guarantee.RESTORES,
            "%s fails, although --check lists it after %s: %s",
            options,
            span.backup(),
            failed.reason());
      }
      return Optional.empty();
    }
  }

  /** Restores the newest moment, which must include an entry. */
  void restoreNewest(long timestamp) {
    try {
      Restored restored = cli.restoreNewest(ArticleWriter.NAMESPACE);
      if (Long.compareUnsigned(restored.timestamp(), timestamp) < 0) {
        throw deployment.broken(
            Guarantee.RESTORES, "the newest moment lacks entries that the follower has stored");
      }
      expectTimestamp("the newest moment", restored);
    } catch (RestoreFailedException failed) {
      throw deployment.broken(Guarantee.RESTORES, "a restore fails: %s", failed.reason());
    }
  }

  /** Restores one moment of a random span, and each end of a span that is new before a gap. */
  void sample(List<Span> spans) {
    for (Span span : spans) {
      long end = span.endMillis();
      if (end > span.backup().millis()
          && end < spans.getLast().endMillis()
          && restoredEnds.add(end)) {
        restore(span, end);
      }
    }
    Span span = spans.get(random.nextInt(spans.size()));
    restore(span, drawMoment(span));
  }

  private long drawMoment(Span span) {
    List<Long> boundaries = history.boundaries().stream().filter(span::covers).toList();
    return switch (random.nextInt(boundaries.isEmpty() ? 3 : 6)) {
      case 0 -> span.backup().millis();
      case 1 -> span.endMillis();
      case 2 -> random.nextLong(span.backup().millis(), span.endMillis() + 1);
      default -> boundaries.get(random.nextInt(boundaries.size()));
    };
  }

  private void expectTimestamp(String options, Restored restored) {
    verdicts.add(
        () ->
            history
                .differenceAtTimestamp(
                    ArticleWriter.rows(restored.documents()), restored.timestamp())
                .map(why -> options + " is not the state as of its last entry: " + why));
  }

  private void expectDates(String options, Restored restored, long fromMillis, long toMillis) {
    long error = deployment.faults().maxClockErrorMillis();
    verdicts.add(
        () ->
            history
                .differenceBetween(
                    ArticleWriter.rows(restored.documents()), fromMillis - error, toMillis + error)
                .map(why -> options + " is not the state as of its date: " + why));
  }

  /** Compares all restores since the last call with the history. */
  void judge() {
    for (Supplier<Optional<String>> verdict : verdicts) {
      Optional<String> difference = verdict.get();
      if (difference.isPresent()) {
        throw deployment.broken(Guarantee.RESTORES, "%s", difference.get());
      }
    }
    verdicts.clear();
  }
}
