// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.engine.Engine;
import io.tapdb.engine.EnginePorts;
import io.tapdb.engine.EngineSettings;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.engine.store.HeapStableStore;
import io.tapdb.engine.store.MemoryTables;
import io.tapdb.engine.store.SpillStore;
import io.tapdb.engine.store.StableStore;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.NodeSettings;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Opens engine and oplog, once. A member that can copy from others opens without the parts that are
 * too damaged, and leaves their files as they are.
 */
final class DataOpening {
  private static final OplogSettings STAND_IN_LOG = new OplogSettings(1 << 20, 16 << 10, 1, 0);

  /** What is done with the open parts before they are used. */
  interface Replay {
    /**
     * Brings the engine up to date.
     *
     * @param lost the parts for which empty ones stand in
     */
    void run(Engine engine, Oplog oplog, Set<Damage.Kind> lost) throws IOException;
  }

  /** The parts of an engine that outlive it. */
  record Lasting(EngineSettings settings, MemoryTables memory, boolean isBackup) {}

  private final NodePorts ports;
  private final NodeSettings settings;
  private final Lasting lasting;
  private final OplogJournal journal;
  private final Consumer<Throwable> onFault;
  private final Set<Damage.Kind> lost = EnumSet.noneOf(Damage.Kind.class);
  private final Deque<Runnable> closing = new ArrayDeque<>();
  private OpTime flushed = OpTime.NULL;
  private boolean opensLocal;
  private Engine engine;
  private Oplog oplog;

  DataOpening(
      NodePorts ports,
      NodeSettings settings,
      Lasting lasting,
      OplogJournal journal,
      Consumer<Throwable> onFault) {
    this.ports = ports;
    this.settings = settings;
    this.lasting = lasting;
    this.journal = journal;
    this.onFault = onFault;
  }

  /**
   * Opens them.
   *
   * @param canCopy whether there are other members with data
   * @throws IOException if something on disk is damaged, missing or inconsistent; the message says
   *     what to do
   */
  void run(Replay replay, boolean canCopy, DamageRecord damage) throws IOException {
    while (true) {
      try {
        open();
        replay.run(engine, oplog, lost);
        return;
      } catch (IOException | DamagedDataException failed) {
        close();
        DamageCause cause = canCopy ? DamageCause.in(failed) : null;
        Damage.Kind kind =
            cause == null ? null : opensLocal ? Damage.Kind.LOCAL_STORE : cause.kind();
        if (kind == null || !lost.add(kind)) {
          throw failed instanceof IOException same
              ? same
              : new IOException(failed.getMessage(), failed);
        }
        damage.found(kind, cause.file(), Damage.Notice.START, cause.reason());
      }
    }
  }

  private void open() throws IOException {
    opensLocal = false;
    boolean hasStore = !lost.contains(Damage.Kind.STORE);
    StableStore stable = hasStore ? ports.stores().stableStore() : new HeapStableStore();
    closing.push(stable::close);
    flushed = hasStore ? stable.flushed() : flushed;
    SpillStore spills = ports.stores().spillStore();
    closing.push(spills::close);
    opensLocal = true;
    StableStore local =
        lost.contains(Damage.Kind.LOCAL_STORE)
            ? new HeapStableStore()
            : ports.stores().localStore();
    opensLocal = false;
    closing.push(local::close);
    if (hasStore) {
      RestoredMemory.load(lasting.memory(), flushed, ports.oplogDisk(), lasting.isBackup());
    }
    engine = Engine.open(lasting.settings(), enginePorts(stable, spills, local), lasting.memory());
    closing.clear();
    closing.push(engine::close);
    oplog =
        lost.contains(Damage.Kind.OPLOG)
            ? Oplog.open(new MemoryDisk(), STAND_IN_LOG, OpTime.NULL)
            : Oplog.open(ports.oplogDisk(), settings.oplog(), flushed);
  }

  private EnginePorts enginePorts(StableStore stable, SpillStore spills, StableStore local) {
    return new EnginePorts(
        stable,
        spills,
        ports.stores().cache(),
        local,
        ports.spills(),
        journal,
        ports.clock(),
        ports.random(),
        ports.workers(),
        ports.workers().processors(),
        onFault);
  }

  private void close() throws IOException {
    while (!closing.isEmpty()) {
      closing.pop().run();
    }
    if (oplog != null) {
      oplog.closeFiles();
      oplog = null;
    }
  }

  Engine engine() {
    return engine;
  }

  Oplog oplog() {
    return oplog;
  }
}
