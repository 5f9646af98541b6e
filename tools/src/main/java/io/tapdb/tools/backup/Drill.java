// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.backup.client.Restoration;
import io.tapdb.backup.client.RestorePlan;
import io.tapdb.backup.client.RestorePlanner;
import io.tapdb.backup.source.RecordedCollections;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.Census;
import io.tapdb.engine.Listings;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.replica.data.NodeData;
import io.tapdb.server.config.DataDirectory;
import io.tapdb.server.config.ServerOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Proves that a backup restores: restores it into a temporary directory, compares the data with
 * what the backup has recorded, starts a node on them, validates every collection, and deletes it
 * all.
 */
final class Drill {

  private final Terminal terminal;
  private DrillReport report = new DrillReport();

  private Drill(Terminal terminal) {
    this.terminal = terminal;
  }

  /** Runs a drill below a directory; whatever stops it is a problem in the report. */
  static DrillReport run(IntoSet.Planner planner, Place dir, Path parent, Terminal terminal) {
    Drill drill = new Drill(terminal);
    try {
      // planning reads the followed oplog, so it is a part of a restore's time
      long begun = System.nanoTime();
      RestorePlanner opened = planner.open();
      opened.run(
          plan -> {
            RestoreAttempts.staleness(plan)
                .filter(line -> opened.wantsNewest())
                .ifPresent(terminal::warn);
            drill.run(new Restoring(dir, plan, terminal), parent, begun);
          });
    } catch (IOException | TapdbException | DamagedDataException failed) {
      drill.report.failed(DirectoryDisk.explain(failed));
    } catch (UncheckedIOException failed) {
      drill.report.failed(DirectoryDisk.explain(failed.getCause()));
    }
    return drill.report;
  }

  private void run(Restoring restoring, Path parent, long begun) throws IOException {
    report = new DrillReport();
    RestorePlan plan = restoring.plan();
    report.planned(plan);
    try (DrillDirectory directory = DrillDirectory.in(parent, plan.backup().bytes())) {
      DataDirectory data = DataDirectory.open(directory.path(), ServerOptions.ROCKSDB);
      Restoration.Result result = restoring.rehearse(data, new Comparing(plan, directory));
      report.restored(result.content(), System.nanoTime() - begun);
      restoring.leftOut().forEach(report::warn);
      validate(directory);
    }
  }

  private void validate(DrillDirectory directory) throws IOException {
    long begun = System.nanoTime();
    try (ToolNode node = ToolNode.start(directory.path())) {
      long started = System.nanoTime();
      terminal.say("Validating all collections and their indexes");
      NodeData data = node.node().data();
      Runnable validation =
          () ->
              report.validated(
                  data.engine().listings().validateAll(directory),
                  started - begun,
                  System.nanoTime() - started);
      if (!data.use(validation)) {
        report.failed("a node cannot open the restored data");
      }
    }
  }

  private final class Comparing implements Restoration.Listener {
    private final RestorePlan plan;
    private final DrillDirectory directory;
    private Map<Integer, Census.Count> inFiles = Map.of();

    Comparing(RestorePlan plan, DrillDirectory directory) {
      this.plan = plan;
      this.directory = directory;
    }

    @Override
    public void moved(long bytes) {
      directory.checkForInterrupt();
    }

    @Override
    public void installed(Listings data) {
      try (Census census = data.census(ReadAt.NEWEST)) {
        inFiles = census.countsByTable();
      }
    }

    @Override
    public void reachedBackup(Listings data) {
      try (Census census = data.census(ReadAt.NEWEST)) {
        report.compared(RecordedCollections.compare(plan.backup(), inFiles, census));
      }
    }
  }
}
