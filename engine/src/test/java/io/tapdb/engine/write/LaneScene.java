// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.catalog.CatalogHistory;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.HeapSpillStore;
import io.tapdb.engine.store.HeapStableStore;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.RecordCache;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** A lane over a store on the heap, with a list as journal, whose room the test sets. */
final class LaneScene {
  static final Namespace COLL = new Namespace("test", "c");
  static final UUID ID = new UUID(1, 2);

  final WriteAccounts accounts = WriteAccounts.ofHeap(1 << 28);

  record Logged(OpTime opTime, byte[] bytes) {
    Doc entry() {
      return new Doc(bytes);
    }
  }

  /** How a write ended; both fields are null until it has. */
  static final class End<R> implements WriteListener<R> {
    R answer;
    OpTime at;
    RuntimeException failure;
    int calls;

    @Override
    public void committed(R result, OpTime opTime) {
      answer = result;
      at = opTime;
      calls++;
    }

    @Override
    public void failed(RuntimeException refused) {
      failure = refused;
      calls++;
    }

    int code() {
      return ((TapdbException) failure).code().code();
    }
  }

  final List<Logged> log = new ArrayList<>();
  final Queue<Runnable> planners = new ConcurrentLinkedQueue<>();
  final List<Throwable> faults = new ArrayList<>();
  final VersionStore store;
  final CatalogHistory catalogs;
  final CommitLane lane;
  long millis = 2_200_000_000_000L;
  int appended;

  /** Plans of more bytes than this get {@link #refusal}. */
  long room = Long.MAX_VALUE;

  Journal.Room refusal = Journal.Room.LATER;

  LaneScene() {
    this(new StoreSettings(1 << 20, 1 << 20, 1 << 24, 1 << 20, 1000));
  }

  LaneScene(StoreSettings settings) {
    store =
        new VersionStore(new HeapStableStore(), new HeapSpillStore(), RecordCache.NONE, settings);
    try (Snapshot snapshot = store.open()) {
      catalogs = new CatalogHistory(snapshot);
    }
    Journal journal =
        new Journal() {
          @Override
          public Room roomFor(long bytes) {
            return bytes <= room ? Room.YES : refusal;
          }

          @Override
          public void append(OpTime opTime, byte[] entry) {
            log.add(new Logged(opTime, entry));
          }

          @Override
          public OpTime durabilityTarget(OpTime last) {
            return last;
          }

          @Override
          public void writeCompleted() {
            appended++;
          }
        };
    lane =
        new CommitLane(
            store,
            catalogs,
            journal,
            new CommitLane.Environment(
                () -> Instant.ofEpochMilli(millis),
                planners::add,
                1,
                faults::add,
                Transactions.Settings.ofHeap(1 << 28),
                accounts));
    lane.lead(3);
  }

  <R> End<R> submit(WriteTask<R> task) {
    End<R> end = new End<>();
    lane.submit(task, false, end);
    return end;
  }

  /** Plans and submits the given steps; the answer is how often it was planned. */
  End<Integer> write(Consumer<PlanBuilder> work) {
    int[] attempts = {0};
    return submit(
        view -> {
          PlanBuilder plan = new PlanBuilder(view);
          work.accept(plan);
          return new WriteTask.Planned<>(plan.build(), ++attempts[0]);
        });
  }

  LaneScene create(String... indexes) {
    write(
        plan -> {
          plan.define("test", ID, Json.parse("{create: 'c'}"));
          for (String index : indexes) {
            plan.define("test", ID, Json.parse("{createIndexes: 'c', v: 2, " + index.substring(1)));
          }
        });
    return this;
  }

  static CollectionEntry collection(PlanBuilder plan) {
    return plan.catalog().find(COLL);
  }

  End<Integer> insert(String document) {
    return write(plan -> plan.insert(collection(plan), Json.parse(document)));
  }

  /** Replaces the document of the record, whatever it is at the time of planning. */
  End<Integer> replace(long recordId, String document) {
    int[] attempts = {0};
    return submit(
        view -> {
          PlanBuilder plan = new PlanBuilder(view);
          replace(plan, view, recordId, document);
          return new WriteTask.Planned<>(plan.build(), ++attempts[0]);
        });
  }

  static void replace(PlanBuilder plan, ReadView view, long recordId, String document) {
    CollectionEntry collection = view.find(COLL);
    Doc before = new Doc(view.snapshot().record(collection.recordTable(), recordId));
    plan.update(collection, recordId, before, Json.parse(document), null);
  }

  End<Integer> delete(long recordId) {
    int[] attempts = {0};
    return submit(
        view -> {
          PlanBuilder plan = new PlanBuilder(view);
          CollectionEntry collection = view.find(COLL);
          plan.delete(
              collection,
              recordId,
              new Doc(view.snapshot().record(collection.recordTable(), recordId)));
          return new WriteTask.Planned<>(plan.build(), ++attempts[0]);
        });
  }

  /** All documents in order of their record ids. */
  List<String> documents() {
    List<String> found = new ArrayList<>();
    CollectionEntry collection = catalogs.newest().find(COLL);
    try (Snapshot snapshot = store.open();
        EntryCursor cursor = snapshot.scan(collection.recordTable(), KeyRange.ALL, false)) {
      while (cursor.next()) {
        found.add(new Doc(cursor.value()).toString());
      }
    }
    return found;
  }

  /** Runs the work that waits for a worker, and what comes of it. */
  void runPlanners() {
    while (!planners.isEmpty()) {
      planners.remove().run();
    }
  }

  /** Flushes everything. */
  void makeRoom() {
    store.seal();
    store.maintenance().advanceStable(store.published());
    try {
      while (store.maintenance().maintain(millis)) {
        // each iteration frees a layer
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Everything visible to readers in any table, and the counts. */
  List<String> everything() {
    List<String> rows = new ArrayList<>();
    try (Snapshot snapshot = store.open()) {
      for (int table = Tables.CATALOG; table < Tables.id(60, 0); table++) {
        try (EntryCursor cursor = snapshot.scan(table, KeyRange.ALL, false)) {
          while (cursor.next()) {
            rows.add(table + Arrays.toString(cursor.key()) + "=" + Arrays.toString(cursor.value()));
          }
        }
        rows.add(table + " " + store.totals(table));
      }
    }
    return rows;
  }
}
