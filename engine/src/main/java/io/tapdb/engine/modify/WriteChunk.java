// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.query.ParsedQuery;
import io.tapdb.engine.request.UpdateResult;
import io.tapdb.engine.write.Author;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;

/**
 * Updates or deletes those records of a chunk that still match the query. It stops at the first
 * document that cannot be changed, but keeps the changes before it. It also stops when the changes
 * reach a certain size, and reports its progress.
 */
final class WriteChunk implements WriteTask<WriteChunk.Outcome> {
  /**
   * The outcome of the chunk.
   *
   * @param taken how many records it processed, in order
   * @param failure why it stopped before the end, or null
   */
  record Outcome(UpdateResult result, int taken, TapdbException failure) {}

  private final long[] recordIds;
  private final ParsedQuery query;
  private final ParsedUpdate change;
  private final WriteContext context;
  private final Author author;

  /** How many records it plans for at most. */
  private volatile int max;

  /**
   * Creates the task for a chunk.
   *
   * @param change the update for each document, or null to delete them
   */
  WriteChunk(
      long[] recordIds,
      ParsedQuery query,
      ParsedUpdate change,
      WriteContext context,
      Author author) {
    this.author = author;
    this.recordIds = recordIds;
    this.query = query;
    this.change = change;
    this.context = context;
    this.max = recordIds.length;
  }

  @Override
  public void blocked() {
    // so that it does not wait forever for a moment in which no document is in use
    max = Math.max(1, max / 2);
  }

  @Override
  public Operation operation() {
    return context.operation();
  }

  @Override
  public Planned<Outcome> plan(ReadView view) {
    PlanBuilder plan = new PlanBuilder(view, author);
    CollectionEntry collection = view.find(query.request().namespace());
    UpdateResult result = UpdateResult.NONE;
    TapdbException failure = null;
    int taken = max;
    if (collection != null) {
      context.operation().checkForInterrupt();
      for (int i = 0; i < max; i++) {
        if (plan.endsPart()) {
          taken = i;
          break;
        }
        context.operation().meter().step();
        long recordId = recordIds[i];
        byte[] record = view.snapshot().record(collection.recordTable(), recordId);
        if (record == null || !query.filter().matches(new Doc(record))) {
          continue;
        }
        try {
          boolean changed = change(plan, collection, recordId, new Doc(record));
          result = result.plus(new UpdateResult(1, changed ? 1 : 0, Value.MISSING));
        } catch (TapdbException refused) {
          failure = refused;
          break;
        }
      }
    }
    return new Planned<>(plan.build(), new Outcome(result, taken, failure));
  }

  private boolean change(PlanBuilder plan, CollectionEntry collection, long recordId, Doc before) {
    if (change == null) {
      plan.delete(collection, recordId, before);
      return true;
    }
    Doc after = change.apply(before);
    if (after == before) {
      return false;
    }
    change.update(plan, collection, recordId, before, after);
    return true;
  }
}
