// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.StoreFiles;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the read errors after which a node must reopen its data: those that stopped the commit
 * lane, perhaps in the middle of a change, or left the store refusing all flushes. The reopen is
 * due once the files have proved intact, which shows that the errors were transient. A lack of file
 * descriptors is such an error too. Thread-safe.
 */
public final class PendingReopen {
  private static final int LOG_REOPENING = 7310903;

  private final NodeData data;
  private final NodeLog log;
  private final StoreFiles stores;
  private final Set<ScrubPass.FileName> causes = ConcurrentHashMap.newKeySet();
  private volatile Runnable interrupt = () -> {};

  PendingReopen(NodeData data, NodeLog log, StoreFiles stores) {
    this.stores = stores;
    this.data = data;
    this.log = log;
  }

  /** Sets what ends requests and cursors, so that the data can be closed. */
  public void interruptBy(Runnable task) {
    interrupt = task;
  }

  /** Records a failed read, which must already have been reported to the {@link DamageRecord}. */
  public void causedBy(Damage.Kind kind, String file) {
    causes.add(new ScrubPass.FileName(kind, file));
  }

  /** Records that a store or the lane has stopped, because a file could not be opened. */
  void causedByFileLimit() {
    causedBy(Damage.Kind.STORE, "");
  }

  /**
   * Resets after the data were opened. A damaged store opens read-only and needs another reopen.
   */
  void opened() {
    causes.clear();
    if (data.damageState().isOpenedInPart() && data.damage().has(Damage.Kind.STORE)) {
      causedBy(Damage.Kind.STORE, "");
    }
  }

  /** Whether a reopen is needed and can succeed now. */
  public boolean isDue() {
    DamageRecord damage = data.damage();
    return !causes.isEmpty()
        && damage.suspects().isEmpty()
        && causes.stream().noneMatch(each -> damage.isDamaged(each.kind(), each.name()))
        && !data.damageState().isLost()
        // closing writes to the oplog, and would end the lock of fsync
        && !data.oplog().isDiskFull()
        && !data.engine().maintenance().holdsWrites()
        && stores.canOpenFiles();
  }

  /** Reopens the data, whose new engine accepts no writes yet, and then runs a task. */
  public void reopen(Runnable then) {
    causes.clear();
    log.warn(
        NodeLog.Component.STORAGE,
        LOG_REOPENING,
        "Reopening the data, to go on after a read error that has passed",
        new DocWriter());
    data.reopen(interrupt, unchanged -> {}, then);
  }
}
