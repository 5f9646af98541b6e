// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backup.source.LogBatch;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds a way to a moment among the chains of {@link Spans}: from the newest backup before it that
 * can be read, through the oplog. It fails rather than give an earlier state than was asked for.
 */
public final class RestorePlanner {
  /** In place of a time: as far as the directory goes. */
  public static final long NEWEST = Long.MAX_VALUE;

  private static final int BUFFER_BYTES = 1 << 20;

  /** Restores by a plan, and leaves nothing behind if it fails. */
  public interface Attempt {
    void restore(RestorePlan plan) throws IOException;
  }

  private final BackupDirectory directory;
  private final String backup;
  private final long wanted;

  /** The files that have failed to be read, by their paths. */
  private final Map<String, TapdbException> damaged = new HashMap<>();

  /** The backups that would have served, newest first. */
  private final Map<Spans.Chain, TapdbException> passedOver = new LinkedHashMap<>();

  /**
   * A planner for one restore.
   *
   * @param backup the only one to begin with, or null for any
   * @param wanted a time, or {@link #NEWEST}, which for a given backup means its own moment
   */
  public RestorePlanner(BackupDirectory directory, String backup, long wanted) {
    this.directory = directory;
    this.backup = backup;
    this.wanted = wanted;
  }

  /** Whether no moment was chosen. */
  public boolean wantsNewest() {
    return backup == null && wanted == NEWEST;
  }

  /** Restores, and begins again with an older backup whenever a file turns out to be damaged. */
  public void run(Attempt attempt) throws IOException {
    while (true) {
      RestorePlan plan = plan();
      try {
        attempt.restore(plan);
        return;
      } catch (TapdbException failed) {
        Optional<String> file = BackupDirectory.damagedFile(failed);
        if (backup != null || file.isEmpty() || damaged.put(file.get(), failed) != null) {
          throw failed;
        }
      }
    }
  }

  /**
   * The shortest way that is not known to be broken.
   *
   * @throws TapdbException if there is none; the message says what can be restored
   */
  RestorePlan plan() throws IOException {
    if (backup != null) {
      RestorePlan own = RestorePlan.of(directory, backup);
      if (wanted == NEWEST) {
        return own;
      }
    }
    passedOver.clear();
    Spans spans = Spans.of(directory);
    if (spans.chains().isEmpty()) {
      throw directory.nothingComplete();
    }
    RestorePlan plan = wanted == NEWEST ? newest(spans) : until(spans);
    List<String> unusable = new ArrayList<>();
    passedOver.forEach(
        (chain, why) -> unusable.add(Spans.unusable(chain.name(), why.getMessage())));
    return plan.with(
        unusable,
        spans.repeated().stream()
            .filter(each -> each.covers(wanted))
            .limit(1)
            .map(Spans::repetition)
            .toList());
  }

  private RestorePlan newest(Spans spans) throws IOException {
    Spans.Chain chain = newestUsable(spans, each -> true).orElseThrow(() -> firstFailure(""));
    RestorePlan plan = reach(chain);
    String advice =
        "; the newest moment that is left is older: restore it with --until "
            + Position.time(plan.millis());
    if (!passedOver.keySet().stream().allMatch(each -> includes(plan, each))) {
      throw firstFailure(advice);
    }
    Optional<String> hidden =
        Deletions.hiddenAfter(
            chain.name(), new Position(plan.upTo(), plan.millis()), spans, directory.disk());
    if (hidden.isPresent()) {
      throw new TapdbException(
          ErrorCode.OPERATION_FAILED,
          directory.disk().show(hidden.get())
              + " was deleted"
              + advice
              + ", or "
              + Deletions.WAY_BACK);
    }
    return LogBatch.isLater(spans.logEnd().entry(), plan.upTo())
        ? plan.with(
            List.of(),
            List.of(
                "the writes up to "
                    + Position.time(spans.logEnd().millis())
                    + " are not restored: their oplog follows a gap, and no backup after that gap is complete"))
        : plan;
  }

  private static boolean includes(RestorePlan plan, Spans.Chain other) {
    if (!other.backup().isReadable()) {
      return plan.millis() >= BackupNames.latestMillis(other.name());
    }
    // each partial backup has an oplog of its own
    return !plan.backup().isPartial() && !LogBatch.isLater(other.reach().entry(), plan.upTo());
  }

  /**
   * A backup whose timestamp is after the time, and whose date is before it, follows a clock that
   * went back. Whether it was wrong before or after, the oplog from an earlier backup tells.
   */
  private RestorePlan until(Spans spans) throws IOException {
    Spans.Chain chain =
        newestUsable(spans, this::isDatedBefore)
            .orElseThrow(() -> notCovered("there is no backup before it", spans));
    if (!isStampedBefore(chain)) {
      Optional<RestorePlan> first = beforeClockWentBack(spans);
      if (first.isPresent()) {
        return first.get();
      }
    }
    RestorePlan plan = reach(chain);
    if (plan.millis() < wanted) {
      throw notCovered("the nearest moment before it is " + Position.time(plan.millis()), spans);
    }
    return plan;
  }

  private Optional<RestorePlan> beforeClockWentBack(Spans spans) throws IOException {
    Optional<Spans.Chain> earlier =
        newestUsable(spans, each -> isStampedBefore(each) && isDatedBefore(each));
    try {
      return earlier.isEmpty()
          ? Optional.empty()
          : Optional.of(reach(earlier.get()))
              .filter(plan -> plan.millis() == wanted && plan.doubts().isEmpty());
    } catch (TapdbException broken) {
      return Optional.empty();
    }
  }

  private boolean isDatedBefore(Spans.Chain chain) {
    return wanted
        >= (chain.backup().isReadable()
            ? chain.end().writtenMillis()
            : BackupNames.latestMillis(chain.name()));
  }

  private boolean isStampedBefore(Spans.Chain chain) {
    return chain.backup().isReadable()
        && chain.end().entry().seconds() * 1000 - Position.SKEW_MILLIS <= wanted;
  }

  private Optional<Spans.Chain> newestUsable(Spans spans, Predicate<Spans.Chain> suits)
      throws IOException {
    for (Spans.Chain chain : spans.chains().reversed()) {
      if ((backup == null || backup.equals(chain.name())) && suits.test(chain)) {
        Optional<TapdbException> failure = failureOf(chain);
        if (failure.isEmpty()) {
          return Optional.of(chain);
        }
        passedOver.put(chain, failure.get());
      }
    }
    return Optional.empty();
  }

  /**
   * A file that its listing speaks against is tried: some servers serve what they call archived.
   */
  private Optional<TapdbException> failureOf(Spans.Chain chain) throws IOException {
    if (!chain.backup().isReadable()) {
      return Optional.of(chain.backup().failure());
    }
    if (!chain.lacking().isEmpty() && !damaged.containsKey(chain.lacking().getFirst().path())) {
      StoredFile file = chain.lacking().getFirst();
      try {
        directory.read(file, new byte[BUFFER_BYTES], (offset, bytes, length) -> {});
      } catch (TapdbException unreadable) {
        damaged.put(file.path(), unreadable);
      }
    }
    return chain.backup().manifest().files().stream()
        .map(file -> damaged.get(file.path()))
        .filter(Objects::nonNull)
        .findFirst();
  }

  /** How far a chain gets towards the wanted time; this reads the oplog on the way. */
  private RestorePlan reach(Spans.Chain chain) throws IOException {
    BackupManifest.End end = chain.end();
    long start = chain.isDatedAhead() ? end.writtenMillis() : end.millis();
    Cut cut = new Cut(new Position(end.entry(), start), wanted);
    LogWalk walk = new LogWalk(directory, end.entry(), null, cutting(cut));
    try {
      if (wanted > start && !chain.isCutOff()) {
        walk.throughFollowed();
      }
    } catch (TapdbException broken) {
      long sound = Math.max(walk.millis(), start);
      if (sound < wanted) {
        String message =
            broken.getMessage() + "; --until " + Position.time(sound) + " does not need it";
        throw passedOver.isEmpty()
            ? new TapdbException(broken.code(), message)
            : firstFailure(", and " + message);
      }
    }
    BackupManifest whole = directory.description(chain.name());
    RestorePlan.checkLevel(whole, Math.max(whole.source().featureLevel(), walk.featureLevel()));
    return new RestorePlan(
        directory, whole, cut.upTo(), cut.millis(), cut.bytes(), List.of(), cut.doubts());
  }

  private static LogWalk.Visitor cutting(Cut cut) {
    return new LogWalk.Visitor() {
      @Override
      public boolean visit(OpTime opTime, byte[] entry) {
        return cut.entry(opTime, LogBatch.wallMillis(entry), entry.length);
      }

      @Override
      public boolean dated(long millis) {
        return cut.idle(millis);
      }
    };
  }

  private TapdbException notCovered(String before, Spans spans) {
    String after =
        spans.chains().stream()
            .filter(each -> each.isSound() && !isDatedBefore(each))
            .findFirst()
            .map(each -> ", the nearest after it is " + Position.time(each.end().millis()))
            .orElse("");
    String message =
        (backup == null ? "the backups do" : "backup " + backup + " does")
            + " not cover "
            + Position.time(wanted)
            + ": "
            + before
            + after;
    return passedOver.isEmpty()
        ? new TapdbException(ErrorCode.OPERATION_FAILED, message)
        : firstFailure("; without it " + message);
  }

  private TapdbException firstFailure(String more) {
    TapdbException first = passedOver.values().iterator().next();
    return new TapdbException(first.code(), first.getMessage() + more);
  }
}
