// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.OpTime;

/**
 * Commits valid plans: assigns an optime to each step, logs and applies it, and then publishes all
 * steps together. Used by the lane only.
 */
final class PlanCommitter {
  private final VersionStore store;
  private final Journal journal;
  private final OpTimes opTimes;
  private final Applier applier;

  PlanCommitter(VersionStore store, Journal journal, OpTimes opTimes, Applier applier) {
    this.store = store;
    this.journal = journal;
    this.opTimes = opTimes;
    this.applier = applier;
  }

  /**
   * Commits a plan in that term; returns the last optime.
   *
   * @param plan has passed {@link RecordIdAssignment}
   */
  OpTime make(WritePlan plan, long term) {
    if (plan.isEmpty()) {
      return store.published();
    }
    if (plan.together() != null) {
      return makeTogether(plan, term);
    }
    long wall = opTimes.wallMillis();
    OpTime last = store.published();
    boolean logged = false;
    applier.undo().next(wall, plan.signature(), plan.link() != null);
    for (WritePlan.Step step : plan.steps()) {
      if (step instanceof WritePlan.FillStep fill) {
        applier.fill(fill, last);
        continue;
      }
      int timestamps = step instanceof WritePlan.DefinitionStep defines ? defines.timestamps() : 1;
      last = opTimes.next(wall, term, timestamps);
      logged = true;
      switch (step) {
        case WritePlan.DocumentStep document -> {
          log(document.entry(), last, wall, document.write().recordId());
          applier.apply(document.write(), last);
          if (document.mark() != null) {
            applier.note(plan.session(), document.mark(), document.write(), last);
          }
        }
        case WritePlan.DefinitionStep definition -> {
          log(definition.entry(), last, wall, 0);
          applier.apply(definition.database(), definition.uuid(), definition.command(), last);
        }
        case WritePlan.NoopStep noop -> {
          log(noop.entry(), last, wall, 0);
          new ParsedLogEntry(last, noop.entry()).announceTo(applier.undo());
        }
        case WritePlan.RemovalStep removal -> {
          log(removal.entry(), last, wall, 0);
          applier.forget(removal.session(), last);
        }
        case WritePlan.FillStep fill -> throw new IllegalStateException("handled above");
      }
    }
    if (plan.session() != null) {
      applier.remember(plan.session(), last);
    }
    applier.applyToLink(plan.link(), last);
    store.publish(last);
    if (logged) {
      journal.writeCompleted();
    }
    return last;
  }

  /** Commits a transaction or a link's task: one entry, with one optime, for all steps. */
  private OpTime makeTogether(WritePlan plan, long term) {
    TransactionEntry entry = plan.together();
    long wall = opTimes.wallMillis();
    OpTime at = opTimes.next(wall, term, entry.timestamps());
    if (plan.needsRecordIds()) {
      plan.stampRecordIds();
    }
    entry.stamp(at, wall);
    journal.append(at, entry.bytes());
    int operation = 0;
    for (WritePlan.Step step : plan.steps()) {
      applier.undo().next(wall, entry.signature(operation++), true);
      if (step instanceof WritePlan.DocumentStep document) {
        applier.apply(document.write(), at);
      } else if (step instanceof WritePlan.DefinitionStep definition) {
        applier.apply(definition.database(), definition.uuid(), definition.command(), at);
      }
    }
    if (plan.commit() != null) {
      applier.noteCommit(plan.session(), plan.commit(), at);
      applier.remember(plan.session(), at);
    }
    applier.applyToLink(plan.link(), at);
    store.publish(at);
    journal.writeCompleted();
    return at;
  }

  /**
   * The entry to wait for when a write with this last entry must be durable.
   *
   * @throws io.tapdb.document.TapdbException when that will not happen soon
   */
  OpTime durabilityTarget(OpTime last) {
    return journal.durabilityTarget(last);
  }

  private void log(byte[] entry, OpTime opTime, long wall, long recordId) {
    LogEntryEncoder.stamp(entry, opTime, wall, recordId);
    journal.append(opTime, entry);
  }
}
