// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.Uuids;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.request.IndexBuildListener;
import io.tapdb.engine.request.OutputMonitor;
import io.tapdb.engine.undo.log.UndoBudget;
import io.tapdb.engine.undo.log.UndoSettings;
import io.tapdb.engine.undo.log.UndoTrim;
import io.tapdb.engine.undo.run.Outcome;
import io.tapdb.engine.undo.run.StatementList;
import io.tapdb.engine.undo.run.UndoPorts;
import io.tapdb.engine.undo.run.UndoRequest;
import io.tapdb.engine.undo.run.UndoRun;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.StoppableTask;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.engine.write.WriteTask;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Takes wrong writes back, and keeps what that needs. Thread-safe. */
public final class Undo {
  private final DataSet set;
  private final CatalogChanges changes;
  private final EnginePorts ports;
  private final UndoTrim trim;
  private volatile @Nullable Kept kept;

  /**
   * The extent of the old values.
   *
   * @param reach the timestamp after which every change is kept
   * @param bytes what they take on disk
   */
  public record Kept(long reach, long bytes) {}

  Undo(DataSet set, CatalogChanges changes, EnginePorts ports) {
    this.set = set;
    this.changes = changes;
    this.ports = ports;
    this.trim =
        new UndoTrim(
            set.store(), ports.stableStore(), set.lane().undo(), set.lane()::runBetweenWrites);
  }

  public UndoSettings settings() {
    return set.lane().undo().settings();
  }

  /**
   * Changes the settings of all members.
   *
   * @param change may be called more than once; a {@code since} of 0 forgets all that is kept
   */
  public void configure(
      UnaryOperator<UndoSettings> change,
      Operation operation,
      WriteListener<UndoSettings> listener) {
    WriteTask<UndoSettings> task =
        view -> {
          UndoSettings before = UndoSettings.read(view.snapshot());
          UndoSettings after = change.apply(before);
          PlanBuilder plan = new PlanBuilder(view);
          if (!after.equals(before)) {
            plan.configureUndo(after);
          }
          return new WriteTask.Planned<>(plan.build(), after);
        };
    set.lane().submit(new StoppableTask<>(task, operation), false, listener);
  }

  /**
   * What is kept, as of the last {@link #trim}, which alone shortens it. So only a call before the
   * first one reads the store.
   */
  public Kept kept() {
    Kept known = kept;
    return known == null ? measure() : known;
  }

  private synchronized Kept measure() {
    try (ReadView view = set.readView()) {
      Kept now = new Kept(set.lane().undo().reach(view.snapshot()), trim.bytes());
      kept = now;
      return now;
    }
  }

  /** Deletes what is no longer kept; by the thread that maintains the store. */
  public void trim(long nowMillis, UndoBudget.Disk disk) throws IOException {
    trim.trim(nowMillis, disk);
    var unused = measure();
  }

  /** Runs a task, on the lane, as soon as {@link #list} has all earlier writes. */
  public void whenListed(Runnable then) {
    set.lane()
        .runBetweenWrites(
            () -> {
              set.lane().undo().putAll();
              then.run();
            });
  }

  /** The newest large statements in the collections that are shown. */
  public List<Doc> list(int limit, Predicate<Namespace> shows, Operation operation) {
    try (ReadView view = set.readView()) {
      long reach = set.lane().undo().reach(view.snapshot());
      return new StatementList(view, reach, shows, operation).newest(limit);
    }
  }

  /** Undoes a mistake, or counts what that would do. */
  public void run(
      UndoRequest request,
      OutputMonitor monitor,
      Supplier<IndexBuildListener> builds,
      WriteListener<List<Outcome>> listener) {
    Operation operation = request.operation();
    Executor workers = operation.workers(ports.workers());
    UndoPorts own =
        new UndoPorts(
            set.lane(),
            set::readView,
            workers,
            ports.spills(),
            () -> Uuids.random(ports.random()),
            monitor,
            new DroppedDefinitions(changes, set.catalogs()::newest, workers, operation, builds));
    new UndoRun(own, request, listener).start();
  }
}
