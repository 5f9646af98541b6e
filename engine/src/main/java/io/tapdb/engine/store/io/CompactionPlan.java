// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.Tables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the files whose compaction frees enough of the bytes that it rewrites. That share bounds
 * both the waste that stays and the work for each byte that is freed.
 *
 * <p>The waste under a file is estimated in two ways, of which the larger counts. Its tombstones
 * are taken to hide values of the average size below them. And a table of records wastes what its
 * files hold beyond the size of its documents, which finds replaced documents and a few large ones
 * among many small; that is spread over the files that can have any.
 */
final class CompactionPlan {
  /** On a quiet store a compaction has to free one of so many bytes, and under load one of so. */
  private static final int QUIET_SHARE = 10;

  private static final int BUSY_SHARE = 5;

  /** What a compaction writes may take one of so many free bytes, until its inputs are deleted. */
  private static final int SHARE_OF_FREE = 4;

  /** Estimates become outdated while compactions run. */
  private static final int MAX_FILES = 16;

  /**
   * The size of the documents of large tables in one state of the store.
   *
   * @param sequence the sequence number of that state
   */
  record Live(long sequence, Map<Integer, Long> bytesByTable) {
    static final Live UNKNOWN = new Live(0, Map.of());
  }

  /**
   * The circumstances of a plan.
   *
   * @param oldestRead the sequence number of the oldest snapshot; what later entries hide is still
   *     needed
   * @param droppedBytes about how much the tombstones of ranges hide; 0 to leave them alone
   * @param busy whether much is written
   * @param freeBytes the room on the disk
   */
  record Moment(long oldestRead, long droppedBytes, boolean busy, long freeBytes) {}

  /** A file that may hide waste, with its stack, the size of that, and what its entries hide. */
  private record Top(SstFile file, List<SstFile> stack, long bytes, double hidden) {}

  private record Choice(Top top, double freedShare) {}

  private final Levels levels;
  private final Moment now;
  private final Map<String, Top> tops = new HashMap<>();
  private final Map<Integer, Double> wastedShares = new HashMap<>();

  private CompactionPlan(List<SstFile> files, Live live, Moment now) {
    this.levels = new Levels(files);
    this.now = now;
    for (SstFile file : files) {
      List<SstFile> stack = levels.stackOf(file);
      // a merge keeps the older values that snapshots need, in the same file
      boolean mayHide =
          stack.size() > 1 || file.counts().deletions() > 0 || file.oldest() < file.newest();
      if (mayHide && file.seenAt(now.oldestRead()) > 0) {
        long bytes = stack.stream().mapToLong(SstFile::bytes).sum();
        tops.put(file.name(), new Top(file, stack, bytes, hiddenBy(file, stack, bytes)));
      }
    }
    weighTables(files, live);
  }

  /** The files to compact, the most rewarding first; none is in the stack of another. */
  static List<SstFile> of(List<SstFile> files, Live live, Moment now) {
    return new CompactionPlan(files, live, now).choose();
  }

  private double hiddenBy(SstFile file, List<SstFile> stack, long stackBytes) {
    SstFile.Counts own = file.counts();
    long values =
        stack.stream().mapToLong(each -> each.counts().entries() - each.counts().deletions()).sum();
    double deleted = file.seenAt(now.oldestRead()) * (own.deletions() - own.droppedRanges());
    double hidden = stackBytes * Math.min(1, deleted / Math.max(1, values));
    // a flush replaces blocks of a time series without a tombstone; under load RocksDB merges them
    boolean isLowest = stack.getLast().level() == file.level();
    boolean replacesBlocks = !now.busy() && file.hasTimeSeries() && !isLowest;
    return replacesBlocks || (isLowest && mayKeepUncountedVersions(file))
        ? Math.max(hidden, (double) file.bytes())
        : hidden;
  }

  /**
   * Whether a merge has kept replaced values for snapshots that have ended since, and neither
   * estimate would find them. Rewriting the file clears its sequence numbers, so it is done once.
   */
  private boolean mayKeepUncountedVersions(SstFile file) {
    int table = file.onlyTable();
    boolean isCounted = table >= Tables.id(Tables.FIRST_FREE, 0) && !file.hasTimeSeries();
    return !isCounted && file.oldest() < file.newest() && file.newest() <= now.oldestRead();
  }

  /** Files that have other tables too are left out, so that the waste is never overrated. */
  private void weighTables(List<SstFile> files, Live live) {
    Set<String> suspects = new HashSet<>();
    tops.values().forEach(top -> top.stack().forEach(file -> suspects.add(file.name())));
    Map<Integer, Double> stored = new HashMap<>();
    Map<Integer, Long> suspected = new HashMap<>();
    for (SstFile file : files) {
      long bytes = file.counts().valueBytes();
      stored.merge(file.onlyTable(), bytes * file.seenAt(live.sequence()), Double::sum);
      suspected.merge(file.onlyTable(), suspects.contains(file.name()) ? bytes : 0, Long::sum);
    }
    live.bytesByTable()
        .forEach(
            (table, bytes) -> {
              double wasted = stored.getOrDefault(table, 0.0) - bytes;
              long among = Math.max(1, suspected.getOrDefault(table, 0L));
              wastedShares.put(table, Math.clamp(wasted / among, 0, 1));
            });
  }

  private List<SstFile> choose() {
    List<Choice> worthwhile = new ArrayList<>();
    for (Top top : tops.values()) {
      long rewritten = rewrittenWith(top);
      boolean drops = now.droppedBytes() > 0 && top.file().counts().droppedRanges() > 0;
      double freed =
          Math.min((double) top.bytes(), wasteIn(top) + (drops ? now.droppedBytes() : 0));
      boolean pays =
          (drops && !now.busy()) || freed * (now.busy() ? BUSY_SHARE : QUIET_SHARE) >= rewritten;
      if (pays && (rewritten - freed) * SHARE_OF_FREE <= now.freeBytes()) {
        worthwhile.add(new Choice(top, freed / rewritten));
      }
    }
    worthwhile.sort(
        Comparator.comparingDouble((Choice choice) -> -choice.freedShare())
            .thenComparing(choice -> choice.top().file().name()));
    List<SstFile> chosen = new ArrayList<>();
    Set<String> taken = new HashSet<>();
    for (Choice choice : worthwhile) {
      List<String> stack = choice.top().stack().stream().map(SstFile::name).toList();
      if (chosen.size() < MAX_FILES && stack.stream().noneMatch(taken::contains)) {
        chosen.add(choice.top().file());
        taken.addAll(stack);
      }
    }
    return chosen;
  }

  /**
   * A compaction begins at the highest file that has the key. One of level 0 is cut into pieces on
   * its way down, but any other takes its whole stack along.
   */
  private long rewrittenWith(Top top) {
    long bytes = top.bytes();
    for (SstFile above : levels.overlapping(top.file().first(), top.file().first())) {
      if (above.level() > 0 && above.level() < top.file().level()) {
        bytes = Math.max(bytes, levels.stackOf(above).stream().mapToLong(SstFile::bytes).sum());
      }
    }
    return bytes;
  }

  private double wasteIn(Top top) {
    double byTombstones = 0;
    for (SstFile file : levels.overlapping(top.file().first(), top.file().last())) {
      Top other = tops.get(file.name());
      if (other != null) {
        // of a wider file, only a part lies here
        byTombstones += other.hidden() * Math.min(1, (double) top.bytes() / other.bytes());
      }
    }
    double byTotals =
        top.stack().stream()
            .mapToDouble(file -> file.bytes() * wastedShares.getOrDefault(file.onlyTable(), 0.0))
            .sum();
    return Math.max(byTombstones, byTotals);
  }
}
