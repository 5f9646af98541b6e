// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.jmh;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.Timestamps;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CatalogHistory;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.modify.Insert;
import io.tapdb.engine.modify.UpdateOne;
import io.tapdb.engine.modify.WriteContext;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.UpdateResult;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.session.RetryableWrite;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.store.HeapSpillStore;
import io.tapdb.engine.store.HeapStableStore;
import io.tapdb.engine.store.RecordCache;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.engine.write.CommitLane;
import io.tapdb.engine.write.Journal;
import io.tapdb.engine.write.Transactions;
import io.tapdb.engine.write.WriteAccounts;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.engine.write.WritePlan;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.bson.types.ObjectId;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Plans the update of one field of a 1 KiB document by {@code _id}, up to the commit lane. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class PointUpdatePlan {
  private static final Namespace COLLECTION = new Namespace("test", "c");
  private static final FindRequest.Options OPTIONS =
      new FindRequest.Options(false, false, true, 100 << 20);
  private static final int DOCUMENTS = 10_000;
  private static final SessionId SESSION = SessionId.of(new UUID(1, 2));

  private final Random random = new Random(1);
  private VersionStore store;
  private CatalogHistory catalogs;
  private CommitLane lane;
  private WriteContext context;
  private long number;
  private long changes;

  /** Fills a collection on the heap. */
  @Setup(Level.Trial)
  public void fill() {
    InstantSource clock = InstantSource.system();
    store =
        new VersionStore(
            new HeapStableStore(),
            new HeapSpillStore(),
            RecordCache.NONE,
            StoreSettings.ofHeap(1L << 30));
    try (Snapshot snapshot = store.open()) {
      catalogs = new CatalogHistory(snapshot);
    }
    lane =
        new CommitLane(
            store,
            catalogs,
            nowhere(),
            new CommitLane.Environment(
                clock,
                Runnable::run,
                1,
                PointUpdatePlan::fail,
                Transactions.Settings.ofHeap(1 << 28),
                WriteAccounts.ofHeap(1 << 28)));
    lane.lead(1);
    context = context(null);
    List<Doc> documents = new ArrayList<>();
    for (int id = 0; id < DOCUMENTS; id++) {
      documents.add(Samples.document(id, random));
    }
    var inserting = new Insert.Environment(lane, Runnable::run, Long.MAX_VALUE);
    for (Doc each : documents) {
      new Insert(inserting, COLLECTION, List.of(each), true, context, done()).start(false);
    }
  }

  private WriteContext context(RetryableWrite retryable) {
    InstantSource clock = InstantSource.system();
    return new WriteContext(
        new Queries(clock, random, () -> null),
        Operation.UNSTOPPABLE,
        ObjectId::new,
        new Timestamps(clock),
        UUID::randomUUID,
        clock,
        (stages, parsing) -> {
          throw new IllegalStateException("no pipelines here");
        },
        retryable,
        null,
        null);
  }

  /** Frees the memory of the store. */
  @TearDown(Level.Trial)
  public void close() {
    lane.close();
    store.close();
  }

  /** From the statement to the plan, with oplog entry and changed keys. */
  @Benchmark
  public WritePlan plan() {
    try (ReadView view = catalogs.readView(store.open())) {
      return new UpdateOne(statement(), context).plan(view).writes();
    }
  }

  /** From the statement to the visible change. */
  @Benchmark
  public void commit() throws IOException {
    commit(context);
  }

  /** From the statement to the visible change of a retryable write. */
  @Benchmark
  public void commitNumbered() throws IOException {
    commit(context(new RetryableWrite(SESSION, ++number, 0)));
  }

  private void commit(WriteContext with) throws IOException {
    lane.submit(new UpdateOne(statement(), with), false, PointUpdatePlan.<UpdateResult>done());
    if (!store.room().forWrite()) {
      store.maintenance().advanceStable(store.published());
      while (store.maintenance().maintain(0)) {
        // each round flushes a layer
      }
    }
  }

  private UpdateStatement statement() {
    Doc filter = new DocWriter().put("_id", (long) random.nextInt(DOCUMENTS)).build();
    Doc update =
        new DocWriter()
            .put("$set", new DocWriter().put("field3", "something else " + ++changes).build())
            .build();
    return new UpdateStatement(
        FindRequest.of(COLLECTION, filter, OPTIONS), Value.of(update), List.of(), false, false);
  }

  private static Journal nowhere() {
    return new Journal() {
      @Override
      public Room roomFor(long bytes) {
        return Room.YES;
      }

      @Override
      public void append(OpTime opTime, byte[] entry) {}

      @Override
      public OpTime durabilityTarget(OpTime last) {
        return OpTime.NULL;
      }

      @Override
      public void writeCompleted() {}
    };
  }

  private static <R> WriteListener<R> done() {
    return new WriteListener<>() {
      @Override
      public void committed(R result, OpTime at) {}

      @Override
      public void failed(RuntimeException failure) {
        throw failure;
      }
    };
  }

  private static void fail(Throwable fault) {
    throw new IllegalStateException(fault);
  }
}
