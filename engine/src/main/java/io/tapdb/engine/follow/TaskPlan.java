// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.LinkKind;
import io.tapdb.engine.link.LinkMark;
import io.tapdb.engine.link.LinkPosition;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.write.Author;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.util.Arrays;

/**
 * Plans one task: takes the entries of a batch and then its range, unit by unit, and moves the
 * position along. A unit is an entry of the origin, or one document of the copy.
 */
final class TaskPlan {
  private static final int MAX_OPERATIONS = 1000;
  private static final long MAX_BYTES = 1 << 20;

  private final LinkTarget link;
  private final LinkRow row;
  private final FollowOrigin.Setting setting;
  private final boolean skip;
  private final PlanBuilder plan;
  private final TaskTally tally;
  private final TaskChanges changes;
  private final long maxBytes;
  private LinkPosition position;
  private TaskOutcome.Status status = TaskOutcome.Status.MORE;
  private int units;
  private int maxUnits;

  TaskPlan(
      LinkTarget link, LinkRow row, ReadView view, FollowOrigin.Setting setting, boolean skip) {
    this.link = link;
    this.row = row;
    this.setting = setting;
    this.skip = skip;
    this.plan = new PlanBuilder(view, Author.LINK);
    this.changes = new TaskChanges(link, row, view, plan, setting, skip);
    this.tally = changes.tally();
    this.maxBytes = Math.min(MAX_BYTES, setting.maxBytesAtOnce() / 4);
    this.position = row.position();
  }

  /** How many units it has taken. */
  int units() {
    return units;
  }

  /** Takes up to that many units; false if one failed, which leaves the plan unusable. */
  boolean take(OriginBatch batch, int max) {
    maxUnits = skip ? 1 : max;
    if (takeEntries(batch)) {
      position = position.withAt(batch.upTo());
      if (batch.range() == null || !position.isCopying()) {
        status = TaskOutcome.Status.DONE;
      } else {
        takeRange(batch.range());
      }
    }
    return !changes.hasFailed();
  }

  /** Returns whether it has come to the end of the entries. */
  private boolean takeEntries(OriginBatch batch) {
    for (OriginEntry entry : batch.entries()) {
      if (row.position().covers(entry.at())) {
        continue;
      }
      if (changes.concerns(entry)) {
        boolean alone = link.kind() == LinkKind.CLUSTER && entry.defines();
        if ((alone && units > 0)
            || !hasRoom(entry.changes().size(), entry.bytes())
            || !changes.apply(entry)) {
          return false;
        }
        units++;
        maxUnits = alone ? units : maxUnits;
      }
      position = position.withAt(entry.at());
    }
    return true;
  }

  private boolean hasRoom(int operations, long bytes) {
    return units == 0
        || (units < maxUnits
            && tally.operations() + operations <= MAX_OPERATIONS
            && plan.bytes() + bytes <= maxBytes
            && !plan.isFull());
  }

  private void takeRange(OriginRange range) {
    Placement placement = changes.placementOf(row.origin());
    long after = Math.max(position.copiedTo(), row.floor());
    if (placement == null || after >= range.upTo()) {
      reach(range);
    } else if (range.records() != null) {
      takeRecords(range, placement, after);
    } else if (units < maxUnits && tally.displaced().isEmpty()) {
      TargetCollection target = placement.target();
      byte[] own = RangeDigest.of(target.snapshot(), target.entry(), after, range.upTo());
      if (link.kind().keepsRecordIds() && Arrays.equals(own, range.digest())) {
        reach(range);
      } else {
        status = TaskOutcome.Status.DIFFERS;
      }
    }
  }

  private void reach(OriginRange range) {
    position = position.withCopiedTo(Math.max(position.copiedTo(), range.upTo()));
    status = TaskOutcome.Status.DONE;
  }

  private void takeRecords(OriginRange range, Placement placement, long after) {
    boolean removes = range.removesTargetOnly() || replacesOrigin();
    // documents of a replaced origin can lie below the floor of its successor
    long from = replacesOrigin() ? position.copiedTo() : after;
    try (Extras extras = Extras.of(removes ? placement : null, from, range.upTo())) {
      for (OriginRange.Copied copied : range.records()) {
        if (copied.recordId() > after
            && !(removeBefore(copied.recordId(), extras) && copy(copied, placement))) {
          return;
        }
      }
      if (removeBefore(LinkPosition.ALL, extras)) {
        reach(range);
      }
    }
  }

  /** A mirror that copies without comparing can only have documents of a replaced origin. */
  private boolean replacesOrigin() {
    return link.kind() == LinkKind.MIRROR && !row.comparing();
  }

  /** Removes what only the target has before a record; false if the task ends first. */
  private boolean removeBefore(long recordId, Extras extras) {
    while (extras.nextBefore(recordId)) {
      if (!hasRoom(1, 0) || !changes.removeExtra(extras)) {
        return false;
      }
      units++;
      position = position.withCopiedTo(extras.recordId());
    }
    return true;
  }

  private boolean copy(OriginRange.Copied copied, Placement placement) {
    if (!hasRoom(1, copied.document().length()) || !changes.copy(copied, placement)) {
      return false;
    }
    units++;
    position = position.withCopiedTo(copied.recordId());
    return true;
  }

  /** The outcome of a task whose first unit has failed. */
  TaskOutcome failure(LinkRow unchanged) {
    return new TaskOutcome(
        TaskOutcome.Status.FAILED,
        unchanged,
        tally.type(),
        tally.namespace(),
        tally.operations(),
        changes.failures().getFirst());
  }

  /**
   * Completes the plan with its mark.
   *
   * @param stored the row as it is stored, or null
   */
  WriteTask.Planned<TaskOutcome> finish(LinkRow stored) {
    changes.trim(replacesOrigin() ? position.copiedTo() : LinkPosition.ALL);
    if (!tally.displaced().isEmpty()) {
      link.hooks().displacing(tally.displaced());
    }
    LinkRow after = row.withPosition(position);
    if (units > 0) {
      after = after.afterTask(tally.counts(row.comparing(), setting.context().clock().millis()));
    }
    if (skip) {
      after = after.withSkipped(changes.failures());
    }
    plan.advance(LinkMark.between(stored, after));
    return new WriteTask.Planned<>(
        plan.build(),
        new TaskOutcome(status, after, tally.type(), tally.namespace(), tally.operations(), null));
  }
}
