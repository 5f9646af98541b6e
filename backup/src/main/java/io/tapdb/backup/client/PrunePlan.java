// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.StoredFile;
import io.tapdb.backup.source.TakenBy;
import io.tapdb.document.ErrorCode;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a {@link KeepRule} removes from a directory: a pure function of its {@link Inventory}.
 *
 * <p>The rule is applied twice: to the backups that can be restored, so that a broken one never
 * pushes out a sound one; and to all, because an archived or lost file may come back.
 */
public final class PrunePlan {
  /**
   * What becomes of a backup.
   *
   * @param reason why it stays; empty if it does not
   */
  public record Verdict(String backup, String reason) {
    public boolean stays() {
      return !reason.isEmpty();
    }
  }

  private static final Pattern DRAFT = Pattern.compile(BackupDisk.DRAFT + "[0-9a-f-]{36}");

  private final Inventory store;
  private final Spans before;
  private final Map<String, String> periodic = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<Verdict> verdicts = new ArrayList<>();
  private final List<Inventory.Backup> kept = new ArrayList<>();
  private List<String> files = List.of();
  private int logFiles;

  /** The backup from which on everything stays; null if all stay. */
  private String windowStart;

  PrunePlan(Inventory store, KeepRule rule, long toolMillis) {
    this.store = store;
    this.before = new Spans(store);
    warnings.addAll(before.problems());
    if (before.isHeld()) {
      warnings.add(
          store.shown().apply("") + " is on hold, so nothing is removed until --release-hold");
    } else if (mayRemove() && !rule.keepsAll()) {
      apply(rule, toolMillis);
      compareClocks(rule, toolMillis);
    }
    // without a rule, deleting the oldest manifests is the way to have their files removed
    boolean isPrunedByHand = rule.keepsAll() && !isFollowed() && mayRemove();
    store.backups().stream()
        .dropWhile(each -> isPrunedByHand && !root().manifests().containsKey(each.name()))
        .forEach(this::judge);
    if (mayRemove()) {
      files = unusedFiles();
      logFiles = windowStart == null ? 0 : outdatedLogFiles();
    }
  }

  /** Lists a directory, and plans by the tool's clock. */
  public static PrunePlan of(BackupDirectory directory, KeepRule rule, long toolMillis)
      throws IOException {
    return new PrunePlan(new InventoryReader(directory).read(), rule, toolMillis);
  }

  boolean mayRemove() {
    return !before.isHeld() && before.newestSound().isPresent();
  }

  /** A manifest that is missing or damaged stays only within the window. */
  private boolean mayComeBack(Spans.Chain chain) {
    BackupDisk.Listed manifest = store.root().manifests().get(chain.name());
    return chain.backup().isReadable()
        || (manifest != null && !manifest.readable())
        || chain.backup().failure().code() != ErrorCode.CHECKSUM_MISMATCH;
  }

  private void apply(KeepRule rule, long toolMillis) {
    List<KeepRule.Backup> sound = backups(Spans.Chain::isSound);
    windowStart =
        Stream.of(sound, backups(any -> true))
            .map(each -> rule.windowStart(each, isFollowed(), toolMillis).name())
            .min(BackupNames.OLDEST_FIRST)
            .orElseThrow();
    periodic.putAll(rule.times().periodic(backups(this::mayComeBack), toolMillis));
    periodic.putAll(rule.times().periodic(sound, toolMillis));
  }

  private boolean isFollowed() {
    return !store.log().all().isEmpty();
  }

  private List<KeepRule.Backup> backups(Predicate<Spans.Chain> wanted) {
    return before.chains().stream().filter(wanted).map(PrunePlan::dated).toList();
  }

  private static KeepRule.Backup dated(Spans.Chain chain) {
    String name = chain.name();
    return chain.backup().isReadable()
        ? new KeepRule.Backup(
            name,
            chain.end().millis(),
            chain.end().entry().seconds() * 1000,
            chain.backup().manifest().takenBy())
        : new KeepRule.Backup(name, BackupNames.latestMillis(name), 0, TakenBy.UNKNOWN);
  }

  private void compareClocks(KeepRule rule, long toolMillis) {
    long newest = before.newestSound().orElseThrow().end().millis();
    if (rule.times().areGiven() && newest > toolMillis + Position.SKEW_MILLIS) {
      warnings.add(
          "a clock is wrong: the newest backup is dated "
              + Position.time(newest)
              + ", and this machine has "
              + Position.time(toolMillis)
              + "; ages count from the earlier time");
    }
  }

  private void judge(Inventory.Backup backup) {
    String name = backup.name();
    boolean isInWindow = windowStart == null || !BackupNames.isBefore(name, windowStart);
    String otherwise = before.isHeld() ? "on hold" : isInWindow ? "recent" : "";
    verdicts.add(new Verdict(name, periodic.getOrDefault(name, otherwise)));
    if (verdicts.getLast().stays()) {
      kept.add(isInWindow ? backup : backup.withoutOplog());
    }
  }

  /** Files that no backup has written stay. */
  private List<String> unusedFiles() {
    Set<String> unused = new TreeSet<>(store.files().keySet());
    unused.removeIf(file -> !StoredFile.isStoredName(file) && !DRAFT.matcher(file).matches());
    for (Inventory.Backup backup : kept) {
      if (!backup.isReadable()) {
        warnings.add(
            "nothing in files/ is removed while backup "
                + backup.name()
                + " may need it; to give that up, delete its manifest and "
                + RootListing.COMPLETE
                + backup.name());
        return List.of();
      }
      backup.manifest().files().forEach(file -> unused.remove(file.storedName()));
    }
    return List.copyOf(unused);
  }

  private int outdatedLogFiles() {
    Inventory.Backup oldest =
        kept.stream().filter(each -> each.name().equals(windowStart)).findFirst().orElseThrow();
    if (!oldest.isReadable()) {
      return 0;
    }
    OpTime needed = oldest.manifest().end().entry();
    return LogSegment.needed(store.log().all()).stream()
        .filter(each -> each.reachesBackTo(needed))
        .reduce((earlier, later) -> later)
        .map(store.log().all()::indexOf)
        .orElse(0);
  }

  /** One for each backup, oldest first. */
  public List<Verdict> verdicts() {
    return List.copyOf(verdicts);
  }

  /** The names of the backups that are removed. */
  public List<String> dropped() {
    return verdicts.stream().filter(each -> !each.stays()).map(Verdict::backup).toList();
  }

  /** What is lost, and why less is removed than the rule says. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** The size of the files and the oplog that are removed. */
  public long bytes() {
    return files.stream().mapToLong(file -> store.files().get(file).bytes()).sum()
        + log().stream().mapToLong(LogSegment::bytes).sum();
  }

  Spans before() {
    return before;
  }

  /** What can be restored when the plan has been carried out. */
  public Spans after() {
    Inventory.Log log = store.log();
    Inventory.Log rest =
        new Inventory.Log(
            log.all().subList(logFiles, log.all().size()), log.archived(), log.tails());
    return mayRemove()
        ? new Spans(new Inventory(kept, store.files(), rest, store.root(), store.shown()))
        : before;
  }

  RootListing root() {
    return store.root();
  }

  List<String> keptNames() {
    return kept.stream().map(Inventory.Backup::name).toList();
  }

  /** The oldest backup that keeps its oplog, if older ones stay without theirs. */
  Optional<String> prunedBefore() {
    return kept.stream().noneMatch(Inventory.Backup::alone)
        ? Optional.empty()
        : Stream.concat(Stream.ofNullable(windowStart), root().pruned().stream())
            .max(BackupNames.OLDEST_FIRST);
  }

  List<String> files() {
    return files;
  }

  List<LogSegment> log() {
    return store.log().all().subList(0, logFiles);
  }
}
