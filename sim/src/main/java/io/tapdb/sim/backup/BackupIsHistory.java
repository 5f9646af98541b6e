// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.backup;

import static io.tapdb.document.TimestampOrder.isAfter;

import io.tapdb.backup.client.BackupCheck;
import io.tapdb.backup.client.BackupDirectory;
import io.tapdb.backup.client.RestorePlan;
import io.tapdb.backup.source.BackupManifest;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.StoredData;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.port.StoreFiles;
import io.tapdb.sim.invariant.RecordHistory;
import io.tapdb.sim.invariant.RecordHistory.Records;
import io.tapdb.sim.report.Coverage;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Whatever a backup directory offers after a power failure restores to the committed history of the
 * source up to one entry, no more and no less; and a backup that was reported complete is offered.
 */
public final class BackupIsHistory {
  private static final Set<String> INTERNAL = Set.of("config", "local");

  private final BackupWorld world;
  private final BackupDirectory directory;
  private final ToolLauncher launcher;
  private final RecordHistory history;
  private final Set<String> restored = new HashSet<>();
  private final List<String> problems = new ArrayList<>();
  private BackupManifest reported;

  BackupIsHistory(BackupWorld world, BackupDirectory directory, ToolLauncher launcher) {
    this.world = world;
    this.directory = directory;
    this.launcher = launcher;
    this.history = new RecordHistory(world.book());
  }

  List<String> problems() {
    return problems;
  }

  /**
   * The tool has called a backup complete.
   *
   * @param promised an entry that it must have
   */
  void reported(BackupManifest backup, OpTime promised) {
    reported = backup;
    if (promised.isAfter(backup.end().entry())) {
      problems.add(
          backup.name()
              + " ends at "
              + backup.end().entry()
              + ", but "
              + promised
              + " was committed before it began");
    }
  }

  /** The tool has given up, although no fault of the simulator is a reason to. */
  void failed(TapdbException why) {
    problems.add("the tool has failed: " + why);
  }

  /** Checks the directory, and restores its new backups, its newest moment and a random one. */
  void restoreAll() {
    try {
      List<String> names = directory.names();
      if (reported != null && !names.contains(reported.name()) && restored.containsAll(names)) {
        problems.add(reported.name() + " was reported complete, and is lost");
      }
      reported = null;
      if (names.isEmpty()) {
        return;
      }
      problems.addAll(BackupCheck.run(directory).problems());
      for (String name : names) {
        if (restored.add(name)) {
          restore(RestorePlan.of(directory, name));
          world.coverage().count(Coverage.Event.BACKUP_RESTORED);
        }
      }
      restoreMoments(directory.description(names.getFirst()).end().millis());
    } catch (IOException | TapdbException | IllegalStateException failed) {
      problems.add("restoring fails: " + failed);
    }
  }

  private void restoreMoments(long oldestMillis) throws IOException {
    RestorePlan newest = RestorePlan.newest(directory);
    if (newest.followedBytes() == 0 || newest.millis() <= oldestMillis) {
      return;
    }
    restore(newest);
    long millis = world.random().nextLong(oldestMillis, newest.millis());
    RestorePlan plan;
    try {
      plan = RestorePlan.until(directory, millis);
    } catch (TapdbException notCovered) {
      if (notCovered.code() == ErrorCode.OPERATION_FAILED) {
        return;
      }
      throw notCovered;
    }
    restore(plan);
    checkCut(plan.upTo(), millis);
    world.coverage().count(Coverage.Event.MOMENT_RESTORED);
  }

  /**
   * As long as all clocks are right, a moment has exactly the entries that were written by then.
   */
  private void checkCut(OpTime upTo, long millis) {
    Coverage events = world.coverage();
    if (events.of(Coverage.Event.CLOCK_STEP) + events.of(Coverage.Event.CLOCK_DRIFT) > 0) {
      return;
    }
    for (Doc entry : world.book().committedEntries()) {
      if (!isAfter(entry.get("ts").int64(), upTo.timestamp())
          != (entry.get("wall").int64() <= millis)) {
        problems.add(
            "the moment "
                + Instant.ofEpochMilli(millis)
                + " ends at "
                + upTo
                + ", which is wrong for "
                + entry);
        return;
      }
    }
  }

  private void restore(RestorePlan plan) throws IOException {
    String what = plan.backup().name() + " up to " + plan.upTo();
    if (!world.book().isCommitted(plan.upTo())) {
      problems.add(what + " ends with an entry that is not committed");
    }
    StoreFiles stores = launcher.restore(plan);
    long state = plan.upTo().timestamp();
    Map<String, Records> expected = history.at(state);
    expected.keySet().removeIf(BackupIsHistory::isInternal);
    for (StoredData.StoredCollection found : StoredData.read(stores.stableStore()).collections()) {
      Records records = expected.remove(found.namespace());
      List<Doc> documents = new ArrayList<>();
      StoredData.documents(
          stores.stableStore(), Namespace.parse(found.namespace()), documents::add);
      if (!isInternal(found.namespace())
          && (records == null || !RecordHistory.same(documents, records.at(state).values()))) {
        problems.add(
            what
                + " has in "
                + found.namespace()
                + " "
                + documents
                + " instead of "
                + (records == null ? "no collection" : records.at(state).values()));
      }
    }
    expected.keySet().forEach(missing -> problems.add(what + " lacks " + missing));
  }

  private static boolean isInternal(String namespace) {
    return INTERNAL.contains(Namespace.parse(namespace).database());
  }
}
