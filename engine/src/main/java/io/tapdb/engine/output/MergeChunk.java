// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.output;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.aggregate.Merge.WhenMatched;
import io.tapdb.document.aggregate.Merge.WhenNotMatched;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.modify.InsertTarget;
import io.tapdb.engine.modify.WriteContext;
import io.tapdb.engine.query.ParsedQuery;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Merges some rows. A row that cannot be merged does not stop the others. It ends before a row that
 * may match a document which this plan has already changed or added: the next plan will find it.
 */
final class MergeChunk implements WriteTask<OutputRun.Written> {
  private final List<MergeRow> rows;
  private final RowMerger merger;
  private final WriteContext context;
  private final UUID newCollection;

  /** How many rows it plans for at most. */
  private volatile int max;

  MergeChunk(List<MergeRow> rows, RowMerger merger, WriteContext context) {
    this.rows = rows;
    this.merger = merger;
    this.context = context;
    this.newCollection = context.uuids().get();
    this.max = rows.size();
  }

  @Override
  public void blocked() {
    max = Math.max(1, max / 2);
  }

  @Override
  public Planned<OutputRun.Written> plan(ReadView view) {
    return new Attempt(view).run();
  }

  /** The plan on one snapshot. */
  private final class Attempt {
    private final ReadView view;
    private final PlanBuilder plan;
    private final CollectionEntry collection;
    private final InsertTarget target;
    private final Set<ByteBuffer> keys = new HashSet<>();
    private final Set<Long> records = new HashSet<>();
    private long modified;
    private boolean full;

    Attempt(ReadView view) {
      this.view = view;
      this.plan = new PlanBuilder(view);
      this.collection = view.find(merger.target());
      this.target = new InsertTarget(merger.target(), newCollection, view, plan, context);
      merger.checkUnique(collection);
    }

    Planned<OutputRun.Written> run() {
      TapdbException failure = null;
      int taken = 0;
      while (taken < max && !full && !plan.endsPart()) {
        MergeRow row = rows.get(taken);
        try {
          if (!keys.add(row.key(merger.matching(collection))) || !merge(row)) {
            break;
          }
        } catch (TapdbException refused) {
          // unless the request has been stopped
          context.operation().checkForInterrupt();
          if (refused.code() == ErrorCode.EXCEEDED_MEMORY_LIMIT
              || refused.code() == ErrorCode.INTERRUPTED) {
            // each further row would take all that is free again, or all the time of a script
            throw refused;
          }
          failure = failure == null ? refused : failure;
        }
        taken++;
      }
      return new Planned<>(plan.build(), new OutputRun.Written(taken, modified, failure));
    }

    /** Merges a row; false if it has to wait for the next plan. */
    private boolean merge(MergeRow row) {
      Queries.Found found =
          row.query() == null
              ? null
              : context.queries().findOne(query(row), view, context.operation());
      if (found == null) {
        insert(row);
        return true;
      }
      if (!records.add(found.recordId())) {
        return false;
      }
      Doc after = merger.toUpdate(row, found.document());
      if (after != found.document()) {
        Doc before = found.document();
        boolean replaces = merger.stage().whenMatched() == WhenMatched.REPLACE;
        Doc diff = replaces ? null : row.update().diff(before, after);
        context.validate(collection, before, after);
        plan.update(collection, found.recordId(), before, after, diff);
        modified++;
        full = !row.identifies(after);
      }
      return true;
    }

    private ParsedQuery query(MergeRow row) {
      Collation collation = merger.matching(collection);
      return collation.equals(row.query().collation())
          ? row.query()
          : context
              .queries()
              .parse(row.query().request().withCollation(collation), context.operation());
    }

    private void insert(MergeRow row) {
      Doc added = merger.toInsert(row);
      if (added != null) {
        target.insert(added);
        full = collection != null && collection.isCapped();
      } else if (merger.stage().whenNotMatched() == WhenNotMatched.FAIL) {
        throw new TapdbException(
            ErrorCode.MERGE_STAGE_NO_MATCHING_DOCUMENT,
            "$merge could not find a matching document in the target collection for at least one"
                + " document in the source collection");
      }
    }
  }
}
