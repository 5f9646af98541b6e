// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.engine.store.StagedVersion;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.engine.undo.log.UndoLog;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;

/**
 * Prepares the commit of a large transaction. All its versions get one timestamp, so no other write
 * can come between them. But their keys and values need none: these go into the memtable before, as
 * {@link StagedVersion}s, in slices between which other writes pass. Lane only.
 */
final class CommitStaging {
  /** Some hundred documents, which take the lane a fraction of a millisecond. */
  static final long SLICE_BYTES = 256 << 10;

  private final WritePlan plan;
  private int next;

  private CommitStaging(WritePlan plan) {
    this.plan = plan;
  }

  /** The staging for a plan; null unless it commits a transaction of several slices. */
  static CommitStaging of(WritePlan plan) {
    return plan.commit() != null && plan.bytesToStage() > 2 * SLICE_BYTES
        ? new CommitStaging(plan)
        : null;
  }

  /**
   * What a write has to stage. The keys of a new document wait for its record id, and patches and
   * runs of keys are cheap to put, but depend on the versions below them.
   */
  static long bytesOf(DocumentWrite write) {
    boolean isPlain =
        RecordIdAssignment.isFinal(write)
            && write.patch() == null
            && write.keys().size() < KeyPuts.MANY
            && !write.collection().isTimeSeries();
    return isPlain ? write.recordBytes() + write.keyBytes() : 0;
  }

  /** Stages the next slice; false if there is none, or no room for it. */
  boolean advance(VersionStore store, UndoLog undo) {
    if (next == 0) {
      StagedVersion.makeRoom(store, plan.bytesToStage());
    }
    if (next == plan.steps().size() || !StagedVersion.hasRoom(store)) {
      return false;
    }
    for (long left = SLICE_BYTES; left > 0 && next < plan.steps().size(); next++) {
      if (plan.steps().get(next) instanceof WritePlan.DocumentStep step
          && bytesOf(step.write()) > 0) {
        left -= bytesOf(step.write());
        stage(step.write(), store, undo);
      }
    }
    return true;
  }

  private static void stage(DocumentWrite write, VersionStore store, UndoLog undo) {
    List<StagedVersion> all = new ArrayList<>(1 + write.keys().size());
    int table = write.collection().recordTable();
    all.add(StagedVersion.ofRecord(store, table, write.recordId(), write.after()));
    for (KeyChange key : write.keys()) {
      all.add(StagedVersion.of(store, key.table(), key.key(), key.value()));
    }
    write.staged(all, undo.prepare(write.before(), write.after()));
  }

  /**
   * Puts the record and the keys of a write that has been staged.
   *
   * @return false if all of them have to be put as usual; that replaces those that were put here
   */
  static boolean put(DocumentWrite write, VersionStore store, OpTime opTime) {
    List<StagedVersion> all = write.staged();
    for (int i = 0; all != null && i < all.size(); i++) {
      if (!all.get(i).put(store, opTime)) {
        return false;
      }
    }
    return all != null;
  }
}
