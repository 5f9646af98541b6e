// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.backup;

import io.tapdb.engine.store.io.RocksLibrary;
import io.tapdb.oplog.io.FileDisk;
import io.tapdb.replica.backup.Restoration;
import io.tapdb.replica.backup.RestorePlan;
import io.tapdb.replica.backup.RestoreTarget;
import io.tapdb.server.config.DataFolder;
import io.tapdb.server.process.FolderStores;
import io.tapdb.server.process.SystemClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;

/** Restores a backup into a data folder, and says what happens. */
final class Restoring {
  /**
   * What the operator has chosen.
   *
   * @param drop whether data in the folder may be moved aside
   */
  record Choices(boolean drop, boolean readOnly) {}

  private final Path dir;
  private final RestorePlan plan;
  private final Terminal terminal;

  Restoring(Path dir, RestorePlan plan, Terminal terminal) {
    this.dir = dir;
    this.plan = plan;
    this.terminal = terminal;
  }

  /** Restores; a failure before the last renames leaves the folder as it was. */
  void into(Path dbpath, Choices choices) throws IOException {
    long begun = System.nanoTime();
    try (Staging staging = Staging.in(dbpath, dir, choices.drop())) {
      announce();
      Restoration.Result result = build(staging.folder(), choices.readOnly());
      staging
          .moveIntoPlace()
          .ifPresent(old -> terminal.say("The old content of " + dbpath + " is now in " + old));
      terminal.say(
          "Restored "
              + Sizes.count(result.content().collections(), "collection")
              + " with "
              + Sizes.count(result.content().documents(), "document")
              + " into "
              + dbpath
              + " in "
              + Sizes.seconds(System.nanoTime() - begun)
              + ", "
              + Sizes.bytes(result.content().bytes())
              + " uncompressed");
    }
  }

  private void announce() throws IOException {
    if (plan.folder().hasUnfinished()) {
      terminal.warn(
          "the last backup that was begun in " + dir + " is not complete, and is not used");
    }
    terminal.say(
        "Starting restore of "
            + Sizes.source(plan.backup())
            + " as of "
            + Sizes.time(plan.millis())
            + " from backup "
            + plan.backup().name()
            + (plan.followedBytes() == 0
                ? ""
                : " and " + Sizes.bytes(plan.followedBytes()) + " of oplog"));
  }

  /** Makes the data in a folder that is new, and closes it. */
  Restoration.Result build(DataFolder folder, boolean readOnly) throws IOException {
    try (folder;
        Bar bar = terminal.bar(plan.bytes())) {
      RocksLibrary.load(folder.part("scratch"));
      RestoreTarget target =
          new RestoreTarget(
              new FolderStores(folder, ToolNode.options(folder.path())),
              new FileDisk(folder.part("oplog")),
              Runtime.getRuntime().maxMemory(),
              new SystemClock(),
              new Random(),
              readOnly);
      Restoration.Listener progress =
          new Restoration.Listener() {
            @Override
            public void moved(long bytes) {
              bar.moveTo(bytes);
            }
          };
      Restoration.Result result = new Restoration(plan, target, progress).run();
      bar.finish();
      return result;
    }
  }
}
