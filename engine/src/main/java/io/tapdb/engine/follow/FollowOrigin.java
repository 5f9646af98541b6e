// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.LinkKind;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkRows;
import io.tapdb.engine.link.LinkState;
import io.tapdb.engine.modify.WriteContext;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import io.tapdb.oplog.OpTime;
import java.util.Objects;

/**
 * The next task of a link: the part of a batch that the link's row does not cover yet, as far as it
 * fits into one log entry. The plan is valid only while the row stays as it was read, so two
 * runners, a batch that is sent again or a former primary cannot write anything twice.
 *
 * <p>A task ends before the first entry or document that cannot be written. That one is then a task
 * by itself, which fails until it can be written or is skipped.
 *
 * @param skip whether to take only the next entry or document, without the changes that fail
 */
public record FollowOrigin(LinkTarget target, OriginBatch batch, boolean skip, Setting setting)
    implements WriteTask<TaskOutcome> {
  /**
   * What a task needs from its node.
   *
   * @param context has the validators and the clock
   * @param maxBytesAtOnce the size of the largest entry that the log takes
   */
  public record Setting(WriteContext context, long maxBytesAtOnce) {}

  @Override
  public Planned<TaskOutcome> plan(ReadView view) {
    LinkRow stored = LinkRows.read(view.snapshot(), target.id());
    LinkRow row = stored == null ? LinkRow.fresh(target.id()) : stored;
    TaskOutcome.Status obstacle = obstacle(view, row);
    if (obstacle != null) {
      return new Planned<>(PlanBuilder.nothing(view), TaskOutcome.without(obstacle, row));
    }
    LinkRow begun = begun(view, row);
    TaskPlan task = new TaskPlan(target, begun, view, setting, skip);
    if (!task.take(batch, Integer.MAX_VALUE)) {
      int possible = task.units();
      if (possible == 0) {
        return new Planned<>(PlanBuilder.nothing(view), task.failure(row));
      }
      // the entry that failed may have left some of its changes in the plan
      task = new TaskPlan(target, begun, view, setting, skip);
      if (!task.take(batch, possible)) {
        return new Planned<>(PlanBuilder.nothing(view), task.failure(row));
      }
    }
    return task.finish(stored);
  }

  /** Why nothing is to be written; null if something may be. */
  private TaskOutcome.Status obstacle(ReadView view, LinkRow row) {
    if (isGone(view)) {
      return TaskOutcome.Status.GONE;
    }
    if (row.state() != LinkState.ENABLED && !skip) {
      return TaskOutcome.Status.HALTED;
    }
    if (!isSameOrigin(view, row)) {
      return TaskOutcome.Status.GAP;
    }
    return switch (Continuation.of(row, batch)) {
      case COVERED -> TaskOutcome.Status.DONE;
      case GAP -> TaskOutcome.Status.GAP;
      case CONTINUES -> null;
    };
  }

  private boolean isGone(ReadView view) {
    if (target.kind() == LinkKind.CLUSTER) {
      return false;
    }
    CollectionEntry collection = view.catalog().find(target.collection());
    return collection == null
        || view.catalog().cluster().isReadOnly(collection.namespace().database())
        || (target.declared() && LinkOptions.find(collection, target.id()) == null);
  }

  private boolean isSameOrigin(ReadView view, LinkRow row) {
    if (target.kind() == LinkKind.CLUSTER) {
      return !row.position().isCopying()
          || (Objects.equals(row.origin(), batch.origin())
              && target.hooks().copies(view.catalog(), row.origin()));
    }
    return batch.origin() != null && (row.origin() == null || row.origin().equals(batch.origin()));
  }

  /** The row with what the first batch of a copy says about the origin. */
  private LinkRow begun(ReadView view, LinkRow row) {
    if (target.kind() == LinkKind.CLUSTER || !row.position().at().equals(OpTime.NULL)) {
      return row;
    }
    if (row.origin() != null && row.comparing()) {
      return row;
    }
    LinkRow begun = row.withOrigin(batch.origin(), batch.floor());
    int table = view.catalog().find(target.collection()).recordTable();
    CollectionTotals totals = view.snapshot().totals(table);
    if (target.kind() == LinkKind.SOURCE) {
      return begun.withFound(totals.lastRecordId());
    }
    // a mirror that came with its documents but without its row, as from another cluster
    boolean inherited =
        target.kind() == LinkKind.MIRROR && row.origin() == null && totals.records() > 0;
    return inherited ? begun.comparingAgain() : begun;
  }
}
