// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.TapdbException;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Retention;
import io.tapdb.engine.query.ParsedQuery;
import io.tapdb.engine.query.RecordIds;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.UpdateResult;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.write.Author;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.engine.write.Writer;
import io.tapdb.oplog.OpTime;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Changes or deletes all documents that match, chunk by chunk, so that other writes can run in
 * between and no commit takes long. Each chunk is planned on a worker.
 */
public final class MultiDocumentWrite {
  private static final int CHUNK = 500;

  /**
   * Where the chunks are planned and committed.
   *
   * @param views opens the newest snapshot, or that of the transaction
   * @param workers where chunks are planned
   */
  public record Environment(Writer lane, Supplier<ReadView> views, Executor workers) {
    Catalog catalog() {
      try (ReadView view = views.get()) {
        return view.catalog();
      }
    }
  }

  private final Environment environment;
  private final WriteContext context;
  private final ParsedQuery query;
  private final ParsedUpdate change;
  private final WriteListener<UpdateResult> listener;
  private Author author = Author.USER;
  private RecordIds records;
  private long[] chunk = {};
  private UpdateResult total = UpdateResult.NONE;
  private OpTime last = OpTime.NULL;

  /** Whether it has read documents since it last changed one. */
  private boolean hasReadOn;

  /** The timestamp of its last change. */
  private long written;

  private MultiDocumentWrite(
      Environment environment,
      WriteContext context,
      ParsedQuery query,
      ParsedUpdate change,
      WriteListener<UpdateResult> listener) {
    this.environment = environment;
    this.context = context;
    this.query = query;
    this.change = change;
    this.listener = listener;
  }

  /** Updates all documents that match, or upserts one if none does. */
  public static void update(
      Environment environment,
      WriteContext context,
      UpdateStatement statement,
      WriteListener<UpdateResult> listener) {
    ParsedUpdate change = new ParsedUpdate(statement.inheriting(environment.catalog()), context);
    new MultiDocumentWrite(environment, context, change.query(), change, listener).start();
  }

  /** Deletes all documents that match; they are counted as matched. */
  public static void delete(
      Environment environment,
      WriteContext context,
      FindRequest target,
      Author author,
      WriteListener<UpdateResult> listener) {
    if (author == Author.USER) {
      Retention.checkPurge(environment.catalog().find(target.namespace()));
    }
    ParsedQuery query =
        context.queries().parse(target.inheriting(environment.catalog()), context.operation());
    MultiDocumentWrite all = new MultiDocumentWrite(environment, context, query, null, listener);
    all.author = author;
    all.start();
  }

  private void start() {
    records = context.queries().select(query, environment.views(), context.operation());
    nextChunk();
  }

  /** Reading and planning change nothing, so any exception concerns only this write. */
  private void nextChunk() {
    try {
      if (chunk.length == 0) {
        hasReadOn |= records.readsOn();
        chunk = records.next(CHUNK);
      }
      if (chunk.length > 0) {
        submitChunk();
        return;
      }
    } catch (RuntimeException failed) {
      end(failed);
      return;
    } catch (StackOverflowError deep) {
      end(new IllegalStateException("planning a write overflowed the stack", deep));
      return;
    }
    end(null);
  }

  private void submitChunk() {
    environment
        .lane()
        .submit(
            new WriteChunk(chunk, query, change, context, author),
            false,
            new WriteListener<>() {
              @Override
              public void committed(WriteChunk.Outcome outcome, OpTime at) {
                total = total.plus(outcome.result());
                last = at;
                hasReadOn = outcome.result().modified() == 0;
                written = hasReadOn ? written : at.timestamp();
                chunk = Arrays.copyOfRange(chunk, outcome.taken(), chunk.length);
                // not on the lane, which must not wait for the disk
                environment
                    .workers()
                    .execute(
                        () -> {
                          if (outcome.failure() != null) {
                            end(outcome.failure());
                          } else {
                            nextChunk();
                          }
                        });
              }

              @Override
              public void failed(RuntimeException failure) {
                end(failure);
              }
            });
  }

  private void end(RuntimeException failure) {
    records.close();
    if (failure != null) {
      listener.failed(failure);
    } else if (total.matched() == 0 && change != null && change.statement().upsert()) {
      upsert();
    } else {
      succeed();
    }
  }

  private void succeed() {
    OpTime at;
    try {
      at = reliedOn();
    } catch (TapdbException closed) {
      listener.failed(closed);
      return;
    }
    listener.committed(total, at);
  }

  /**
   * The newest entry that the result depends on. That is its own last one, unless it has read on
   * and others have changed the same collection meanwhile.
   */
  private OpTime reliedOn() {
    if (total.modified() == 0) {
      return environment.lane().durabilityTarget();
    }
    if (!hasReadOn || last.equals(OpTime.NULL)) {
      return last;
    }
    try (ReadView view = environment.views().get()) {
      CollectionEntry collection = view.catalog().find(query.request().namespace());
      long changed =
          collection == null ? 0 : view.snapshot().totals(collection.recordTable()).changed();
      // a collection that was dropped or replaced no longer tells
      return Long.compareUnsigned(changed, written) < 0
          ? environment.lane().durabilityTarget()
          : new OpTime(changed, last.term());
    }
  }

  /** Parses the statement again, which evaluates its variables and may be interrupted. */
  private void upsert() {
    try {
      environment.lane().submit(new UpdateOne(change.statement(), context), false, listener);
    } catch (RuntimeException failed) {
      listener.failed(failed);
    }
  }
}
