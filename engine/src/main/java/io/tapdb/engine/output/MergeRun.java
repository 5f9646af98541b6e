// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.output;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.aggregate.Merge;
import io.tapdb.document.aggregate.Merge.WhenMatched;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.modify.WriteContext;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.engine.write.WriteTask;
import java.util.List;

/**
 * {@code $merge}: merges the rows into the documents of a collection, as updates and inserts of
 * clients would.
 */
public final class MergeRun extends OutputRun<MergeRow> {
  /** After a row that fails, the others of as many are still merged, as MongoDB does. */
  private static final int BATCH = 100_000;

  private final RowMerger merger;
  private final WriteContext context;
  private long rows;
  private TapdbException failure;

  /** A run that has not begun. */
  public MergeRun(
      Environment environment,
      Merge stage,
      AggregateRequest request,
      Rows input,
      WriteContext context,
      WriteListener<Boolean> listener) {
    super(environment, input, listener);
    this.merger = new RowMerger(stage, request, context);
    this.context = context;
  }

  @Override
  public void start() {
    submit(this::check, (checked, at) -> proceed());
  }

  /** Refuses an unsuitable target even if there are no rows. */
  private WriteTask.Planned<Boolean> check(ReadView view) {
    merger.begin(view.find(merger.target()));
    return new WriteTask.Planned<>(PlanBuilder.nothing(view), true);
  }

  @Override
  MergeRow prepare(Doc row) {
    return merger.prepare(row);
  }

  @Override
  long parsedBytes(MergeRow prepared) {
    return prepared.parsedBytes();
  }

  @Override
  WriteTask<Written> write(List<MergeRow> prepared) {
    return new MergeChunk(prepared, merger, context);
  }

  @Override
  void written(Written outcome) {
    if (merger.stage().whenMatched() == WhenMatched.FAIL) {
      monitor().inserted(outcome.taken());
    } else {
      monitor().merged(outcome.taken(), outcome.modified());
    }
    long batches = rows / BATCH;
    rows += outcome.taken();
    failure = failure == null ? outcome.failure() : failure;
    if (rows / BATCH > batches) {
      checkFailure();
    }
  }

  @Override
  void finish() {
    checkFailure();
    succeed();
  }

  private void checkFailure() {
    if (failure != null) {
      throw new TapdbException(failure.code(), explained(), failure.details());
    }
  }

  private String explained() {
    String context =
        switch (failure.code()) {
          case ErrorCode.IMMUTABLE_FIELD ->
              "$merge failed to update the matching document, did you attempt to modify the _id or"
                  + " the shard key? :: caused by :: ";
          case ErrorCode.DUPLICATE_KEY ->
              isOfOnFields()
                  ? "$merge with whenMatched: fail found an existing document with the same values"
                      + " for the 'on' fields :: caused by :: "
                  : "$merge failed due to a DuplicateKey error :: caused by :: ";
          default -> "";
        };
    return context + failure.getMessage();
  }

  /** Whether the duplicate key shows that a document matches a row, and that is the error. */
  private boolean isOfOnFields() {
    Value pattern = failure.details().get("keyPattern");
    List<FieldPath> on = merger.stage().on();
    return merger.stage().whenMatched() == WhenMatched.FAIL
        && pattern.isDocument()
        && pattern.doc().size() == on.size()
        && on.stream().allMatch(path -> pattern.doc().has(path.text()));
  }
}
