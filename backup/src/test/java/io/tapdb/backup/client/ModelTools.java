// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import static io.tapdb.backup.client.ModelSource.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.backup.source.BackupManifest;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The real commands and followers, between a {@link ModelSource} and a {@link ModelStore}. */
final class ModelTools implements OplogArchiver.Listener {
  final ModelSource source = new ModelSource();
  final ModelStore store;
  final List<BackupManifest> done = new ArrayList<>();
  final List<String> warnings = new ArrayList<>();
  final List<TapdbException> failures = new ArrayList<>();
  int repairs;
  long storedMillis;
  long gatherMillis = 20 * MINUTE;

  ModelTools(boolean appends) {
    store = new ModelStore(appends);
    write(250);
  }

  static KeepRule keepFor(long millis) {
    return KeepRule.of(0).and(new KeepTimes(millis, 0, 0, 0));
  }

  void write(int count) {
    for (int i = 0; i < count; i++) {
      source.write();
      source.advance(7);
    }
  }

  /** Lets time pass with a write every twenty minutes. */
  void pass(long millis) {
    for (long left = millis; left > 0; left -= 20 * MINUTE) {
      source.write();
      source.advance(Math.min(left, 20 * MINUTE));
    }
  }

  void command(KeepRule rule) {
    new BackupRun(source.new Tool().ports(store.new Disk()), ModelSource.ADDRESS, Doc.EMPTY, this)
        .keeping(rule)
        .start();
    source.advance(MINUTE);
  }

  /** Starts a follower, and returns what kills it. */
  Runnable follow(KeepRule rule) {
    ModelSource.Tool tool = source.new Tool();
    ModelStore.Disk disk = store.new Disk();
    OplogArchiver.Limits limits =
        new OplogArchiver.Limits(rule, 3000, 80_000, gatherMillis, 50_000);
    new OplogArchiver(tool.ports(disk), ModelSource.ADDRESS, limits, this).start();
    source.advance(MINUTE);
    return () -> {
      var unused = tool.stop();
      disk.unlock();
    };
  }

  BackupDirectory directory() {
    return new BackupDirectory(store.new Disk());
  }

  Spans spans() throws IOException {
    return Spans.of(directory());
  }

  /** Restores a moment, compares it with the model, and returns the plan that has worked. */
  RestorePlan restore(long millis) throws IOException {
    List<RestorePlan> plans = new ArrayList<>();
    new RestorePlanner(directory(), null, millis)
        .run(
            plan -> {
              long moment = millis == RestorePlanner.NEWEST ? plan.millis() : millis;
              assertThat(ModelSource.restore(plan))
                  .as("the state of %s", Position.time(moment))
                  .isEqualTo(source.stateAt(moment));
              plans.add(plan);
            });
    return plans.getLast();
  }

  @Override
  public void reached(OpTime entry, long millis) {
    storedMillis = millis;
  }

  @Override
  public void warned(String problem) {
    warnings.add(problem);
  }

  @Override
  public void repairing() {
    repairs++;
  }

  @Override
  public void done(BackupManifest backup, BackupRun.Totals totals) {
    done.add(backup);
  }

  @Override
  public void failed(TapdbException why) {
    failures.add(why);
  }
}
