// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.document.sort.HeapSpill;
import io.tapdb.engine.catalog.CatalogMemory;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.DeleteResult;
import io.tapdb.engine.request.FindAndModifyRequest;
import io.tapdb.engine.request.FindAndModifyResult;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.IndexBuildListener;
import io.tapdb.engine.request.InsertResult;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.request.UpdateResult;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.request.Verbosity;
import io.tapdb.engine.searchindex.SearchIndexes;
import io.tapdb.engine.session.RetryableWrite;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.store.HeapSpillStore;
import io.tapdb.engine.store.HeapStableStore;
import io.tapdb.engine.store.MemoryTables;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.store.cache.PageCache;
import io.tapdb.engine.write.Journal;
import io.tapdb.engine.write.ParsedLogEntry;
import io.tapdb.engine.write.Transaction;
import io.tapdb.engine.write.Transactions;
import io.tapdb.engine.write.WriteAccounts;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.FinalChecks;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** An engine over heap stores, with a list as its log, which can crash and restart. */
public final class TestEngine {
  public static final IndexBuildListener UNHEARD =
      new IndexBuildListener() {
        @Override
        public void begun(Namespace namespace, List<String> indexes) {}

        @Override
        public void progress(Namespace namespace, List<String> indexes, long records, long total) {}

        @Override
        public void ended(Namespace namespace, List<String> indexes, RuntimeException failure) {}
      };

  private static final int PROCESSORS = 16;

  public static final Namespace COLL = new Namespace("test", "c");
  private static final FindRequest.Options OPTIONS =
      new FindRequest.Options(false, false, true, 100 << 20);

  private static final Transactions.Settings TRANSACTIONS = Transactions.Settings.ofHeap(1 << 28);

  /** An entry as it was logged. */
  public record Logged(OpTime opTime, byte[] entry) {}

  /** Takes effect at the next {@link #restart}. */
  public WriteAccounts accounts =
      WriteAccounts.ofHeap(
          1 << 30,
          MemoryAccount.root("operations", 1 << 30),
          MemoryAccount.root("transactions", 68 << 20),
          MemoryAccount.root("reserve", 0));

  /** Takes effect at the next {@link #restart}. */
  public SearchIndexes.Setup search = SearchIndexes.Setup.none();

  public final HeapStableStore base = new HeapStableStore();
  public final HeapSpillStore scratch = new HeapSpillStore();
  public final List<Logged> log = new ArrayList<>();
  public final HeapStableStore localBase = new HeapStableStore();
  private volatile LongFunction<Journal.Room> room = bytes -> Journal.Room.YES;
  private volatile long inWrite;
  private volatile long largestWrite;
  private final Executor workers;
  private final Queue<Runnable> background;
  private final StoreSettings store;
  private Engine engine;
  private CatalogMemory catalog = CatalogMemory.unlimited();
  private MemoryTables memory = new MemoryTables(1 << 20);
  private volatile boolean logFull;
  private boolean leads = true;
  private boolean isDamaged;
  private PageCache cache;
  private RetryableWrite retryable;
  private Transaction transaction;
  private Operation operation = Operation.UNSTOPPABLE;
  private volatile Runnable onAppended = () -> {};

  /** In 2039, when a signed comparison of timestamps fails. */
  private long millis = 2_200_000_000_000L;

  /** An engine whose background work is done on the calling thread. */
  public TestEngine() {
    this(new StoreSettings(20_000, 60_000, 1 << 24, 20_000, 1000), Runnable::run);
  }

  public TestEngine(StoreSettings store, Executor workers) {
    this.store = store;
    this.workers = workers;
    this.background = null;
    start();
    FinalChecks.add(this::validate);
  }

  /**
   * An engine whose background work waits in a queue until the test runs it, or until a write needs
   * it.
   */
  public TestEngine(StoreSettings store, Queue<Runnable> background) {
    this.store = store;
    this.workers = background::add;
    this.background = background;
    start();
    FinalChecks.add(this::validate);
  }

  private void validate() {
    cache.checkInvariants();
    List<String> errors =
        isDamaged ? List.of() : engine.listings().validateAll(Operation.UNSTOPPABLE);
    if (!errors.isEmpty()) {
      throw new AssertionError("the test leaves damaged collections: " + errors);
    }
    engine.checkNoLeaks();
  }

  /** For a test that damages collections on purpose: they are not validated when it ends. */
  public void expectDamage() {
    isDamaged = true;
  }

  /** Sets how the log decides whether it has room. */
  public void room(LongFunction<Journal.Room> decision) {
    room = decision;
  }

  /** The most bytes logged at once. */
  public long largestWrite() {
    return largestWrite;
  }

  private void start() {
    Journal journal =
        new Journal() {
          @Override
          public Room roomFor(long bytes) {
            return logFull ? Room.FULL : room.apply(bytes);
          }

          @Override
          public void append(OpTime opTime, byte[] entry) {
            synchronized (log) {
              log.add(new Logged(opTime, entry));
              inWrite += entry.length;
            }
          }

          @Override
          public void writeCompleted() {
            largestWrite = Math.max(largestWrite, inWrite);
            inWrite = 0;
            onAppended.run();
          }

          @Override
          public OpTime durabilityTarget(OpTime last) {
            return last;
          }
        };
    cache = PageCache.onHeap(1 << 20);
    try {
      engine =
          Engine.open(
              new EngineSettings(store, TRANSACTIONS, catalog, accounts),
              new EnginePorts(
                  base,
                  scratch,
                  cache,
                  localBase,
                  HeapSpill::new,
                  journal,
                  () -> Instant.ofEpochMilli(millis),
                  Seeds.random(42),
                  workers,
                  PROCESSORS,
                  fault -> {
                    throw new AssertionError("broken invariant", fault);
                  },
                  search),
              memory);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    recover();
  }

  private void recover() {
    OpTime flushed = engine.flushed();
    for (Logged entry : List.copyOf(log)) {
      if (entry.opTime().isAfter(flushed)) {
        replay(entry);
      }
    }
    engine.finishRecovery(() -> UNHEARD);
    if (leads) {
      engine.role().lead(1);
      engine.resumeBuilds(() -> UNHEARD);
    }
  }

  private void replay(Logged entry) {
    try {
      engine.replay(entry.opTime(), entry.entry());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  public Engine engine() {
    return engine;
  }

  public PageCache cache() {
    return cache;
  }

  /** Stops accepting writes, also after a restart. */
  public void follow() {
    leads = false;
    engine.role().follow(last -> {});
  }

  /** Accepts writes in that term, after everything submitted before. */
  public void lead(long term) {
    leads = true;
    OpTime before = engine.published();
    OpTime first = await(l -> engine.role().lead(term, Json.parse("{msg: 'new primary'}"), l));
    if (!first.isAfter(before) || first.term() != term) {
      throw new AssertionError("the term " + term + " begins with " + first + " after " + before);
    }
    engine.resumeBuilds(() -> UNHEARD);
  }

  /** Appends entries from another engine's log and submits them. */
  public void apply(List<Logged> entries, WriteListener<OpTime> applied) {
    log.addAll(entries);
    engine
        .role()
        .apply(
            entries.stream().map(e -> new ParsedLogEntry(e.opTime(), e.entry())).toList(), applied);
  }

  /** Applies entries from another engine's log, and waits for that. */
  public void applyAll(List<Logged> entries) {
    await((WriteListener<OpTime> l) -> apply(entries, l));
  }

  /** Sets whether the log refuses everything from now on. */
  public void logFull(boolean full) {
    logFull = full;
  }

  /** Runs that once at the next write, when it is visible but its listener has not been called. */
  public void atNextWrite(Runnable once) {
    onAppended =
        () -> {
          onAppended = () -> {};
          once.run();
        };
  }

  public void advanceClock(long byMillis) {
    millis += byMillis;
  }

  /** Loses memory and the log after the first {@code kept} entries, and restarts. */
  public void crash(int kept) {
    log.subList(kept, log.size()).clear();
    start();
  }

  /** Restarts as a new process, which has lost the collections in memory too. */
  public void restart() {
    memory = new MemoryTables(1 << 20);
    start();
  }

  /** Restarts with other accounts for the catalog. */
  public void restartWith(CatalogMemory accounts) {
    catalog = accounts;
    restart();
  }

  /** Flushes everything that has been logged up to that entry. */
  public void flush(OpTime upTo) {
    engine.maintenance().advanceStable(upTo);
    try {
      boolean more = true;
      while (more) {
        more = engine.maintenance().maintain(millis);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Seals and flushes everything. */
  public void flushAll() {
    engine.maintenance().seal();
    flush(engine.published());
  }

  /** Starts a write and waits for its answer. */
  public <R> R await(Consumer<WriteListener<R>> write) {
    CompletableFuture<R> answer = new CompletableFuture<>();
    write.accept(listener(answer));
    while (!answer.isDone() && background != null && !background.isEmpty()) {
      background.remove().run();
    }
    return result(answer);
  }

  private static <R> WriteListener<R> listener(CompletableFuture<R> answer) {
    return new WriteListener<>() {
      @Override
      public void committed(R result, OpTime at) {
        answer.complete(result);
      }

      @Override
      public void failed(RuntimeException failure) {
        answer.completeExceptionally(failure);
      }
    };
  }

  private static <R> R result(CompletableFuture<R> answer) {
    try {
      return answer.join();
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw failed;
    }
  }

  private Writes.Call call() {
    return new Writes.Call(operation, false, retryable, transaction);
  }

  /** Runs that once when the next write has been planned, before it reaches the lane. */
  public void atNextPlan(Runnable once) {
    operation =
        new Operation() {
          private boolean done;

          @Override
          public void checkForInterrupt() {}

          @Override
          public void planned() {
            if (!done) {
              done = true;
              operation = Operation.UNSTOPPABLE;
              once.run();
            }
          }
        };
  }

  /** Makes all further writes belong to that retryable write, or ordinary ones for null. */
  public void retryable(RetryableWrite write) {
    retryable = write;
  }

  /** Begins a transaction that never waits for another one. */
  public Transaction begin(SessionId session, long number) {
    return engine
        .transactions()
        .begin(new Transaction.Start(session, number, 0, 60_000, Runnable::run, how -> {}));
  }

  /** Makes all further writes belong to that transaction, or to none for null. */
  public TestEngine in(Transaction open) {
    transaction = open;
    return this;
  }

  /** Commits a transaction; returns its number of operations. */
  public int commit(Transaction open) {
    return await(l -> engine.transactions().commit(open, Operation.UNSTOPPABLE, false, l));
  }

  public InsertResult insertUnordered(String... documents) {
    List<Doc> parsed = java.util.Arrays.stream(documents).map(Json::parse).toList();
    return await(l -> engine.writes().insert(COLL, parsed, false, call(), l));
  }

  public DeleteResult deleteOne(String filter) {
    return await(l -> engine.writes().delete(query(filter), false, call(), l));
  }

  /** Removes the records of sessions; returns how many there were. */
  public int forget(List<SessionId> sessions) {
    return await(l -> engine.sessions().forget(sessions, l));
  }

  public InsertResult insert(String... documents) {
    return insert(java.util.Arrays.stream(documents).map(Json::parse).toList());
  }

  /** Inserts as an event loop does. */
  public InsertResult insertFromMemory(String document) {
    Writes.Call call = new Writes.Call(operation, true);
    return await(l -> engine.writes().insert(COLL, List.of(Json.parse(document)), true, call, l));
  }

  public InsertResult insertInto(Namespace namespace, String... documents) {
    List<Doc> parsed = java.util.Arrays.stream(documents).map(Json::parse).toList();
    return await(l -> engine.writes().insert(namespace, parsed, true, call(), l));
  }

  public InsertResult insert(List<Doc> documents) {
    return await(l -> engine.writes().insert(COLL, documents, true, call(), l));
  }

  public static FindRequest query(String filter) {
    return FindRequest.of(COLL, Json.parse(filter), OPTIONS);
  }

  /** All matching documents as seen by such a read. */
  public List<String> find(String filter, ReadAt at) {
    return find(query(filter, at));
  }

  public static FindRequest query(String filter, ReadAt at) {
    return FindRequest.of(COLL, Json.parse(filter), OPTIONS.withAt(at));
  }

  public UpdateResult update(String filter, String update, boolean multi, boolean upsert) {
    UpdateStatement statement =
        new UpdateStatement(query(filter), Value.of(Json.parse(update)), List.of(), multi, upsert);
    return update(statement);
  }

  public UpdateResult update(UpdateStatement statement) {
    return await(l -> engine.writes().update(statement, call(), l));
  }

  public long delete(String filter, boolean multi) {
    DeleteResult result = await(l -> engine.writes().delete(query(filter), multi, call(), l));
    return result.removed();
  }

  public FindAndModifyResult findAndModify(FindAndModifyRequest request) {
    return await(l -> engine.writes().findAndModify(request, call(), l));
  }

  public CatalogChanges.Created createIndex(String spec) {
    return await(
        l ->
            engine
                .catalogChanges()
                .createIndexes(COLL, List.of(Json.parse(spec)), Operation.UNSTOPPABLE, UNHEARD, l));
  }

  /**
   * Begins an index build that the background work will finish.
   *
   * @return whether the request has been answered
   */
  public BooleanSupplier beginIndex(String spec) {
    CompletableFuture<CatalogChanges.Created> answer = new CompletableFuture<>();
    engine
        .catalogChanges()
        .createIndexes(
            COLL, List.of(Json.parse(spec)), Operation.UNSTOPPABLE, UNHEARD, listener(answer));
    if (answer.isCompletedExceptionally()) {
      result(answer);
    }
    return answer::isDone;
  }

  public void create(String options) {
    await(
        (WriteListener<Boolean> l) ->
            engine.catalogChanges().create(COLL, Json.parse(options), Operation.UNSTOPPABLE, l));
  }

  public Doc modify(String changes, Operation request) {
    return await(l -> engine.catalogChanges().modify(COLL, Json.parse(changes), request, l));
  }

  public void drop() {
    await(
        (WriteListener<Integer> l) -> engine.catalogChanges().drop(COLL, Operation.UNSTOPPABLE, l));
  }

  public void dropIndex(String name) {
    await(
        (WriteListener<Integer> l) ->
            engine.catalogChanges().dropIndexes(COLL, Value.of(name), Operation.UNSTOPPABLE, l));
  }

  /** All results of a query, in order, as JSON. */
  public List<String> find(FindRequest request) {
    return drain(engine.reads().find(request, false, Operation.UNSTOPPABLE));
  }

  public static AggregateRequest pipeline(String stages, Value hint) {
    return new AggregateRequest(
        COLL, Json.parse("{p: " + stages + "}").get("p"), hint, Doc.EMPTY, query("{}").options());
  }

  /** All results of a pipeline, in order, as JSON. */
  public List<String> aggregate(String stages, Value hint) {
    return drain(engine.reads().aggregate(pipeline(stages, hint), Operation.UNSTOPPABLE));
  }

  /** Reads a cursor to its end, in small batches, and closes it. */
  public List<String> drain(QueryCursor cursor) {
    List<String> found = new ArrayList<>();
    try (cursor) {
      while (!cursor.isExhausted()) {
        DocWriter batch = DocWriter.array();
        int count = cursor.fill(batch, new QueryCursor.Batch(7, 1 << 20), Operation.UNSTOPPABLE);
        FieldCursor each = batch.buildArray().doc().fields();
        while (each.next()) {
          found.add(each.value().doc().toString());
        }
        cursor.detach();
        if (count == 0) {
          break;
        }
      }
    }
    return found;
  }

  public List<String> find(String filter) {
    return find(query(filter));
  }

  public Doc explain(FindRequest request) {
    return engine.reads().explain(request, false, Verbosity.EXECUTION_STATS, Operation.UNSTOPPABLE);
  }

  /** The stages of the chosen plan from the top, joined by arrows. */
  public String plan(FindRequest request) {
    StringBuilder stages = new StringBuilder();
    Value stage = explain(request).get("queryPlanner").doc().get("winningPlan");
    while (stage.isDocument()) {
      stages.append(stages.isEmpty() ? "" : " < ").append(stage.doc().get("stage").string());
      if (stage.doc().has("indexName")) {
        stages.append(' ').append(stage.doc().get("indexName").string());
      }
      stage = stage.doc().get("inputStage");
    }
    return stages.toString();
  }

  /** The findings of a validation; empty if there are none. */
  public String problems() {
    Doc report = engine.listings().validate(COLL, Operation.UNSTOPPABLE, (of, met) -> {});
    return report == null || report.get("valid").bool() ? "" : report.toString();
  }
}
