// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.output;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.Trait;
import io.tapdb.engine.define.DropCollection;
import io.tapdb.engine.write.CommitLane;
import io.tapdb.engine.write.StoppableTask;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The collections in which {@code $out} collects its results. Those of requests that run on this
 * node are known here; all others were left by a crash, or by a primary that stepped down.
 * Thread-safe.
 */
public final class UnfinishedOutputs {
  private final CommitLane lane;
  private final Set<UUID> running = ConcurrentHashMap.newKeySet();

  public UnfinishedOutputs(CommitLane lane) {
    this.lane = lane;
  }

  void begin(UUID collection) {
    running.add(collection);
  }

  void end(UUID collection) {
    running.remove(collection);
  }

  /** Drops the collection of a request that has failed; it may not exist yet. */
  void discard(Namespace namespace, UUID collection) {
    end(collection);
    drop(namespace);
  }

  /** Drops those that no request will finish, if this node is primary. */
  public void dropLeftovers(Catalog catalog) {
    for (CollectionEntry each : catalog.having(Trait.UNFINISHED_OUTPUT)) {
      if (!running.contains(each.uuid())) {
        drop(each.namespace());
      }
    }
  }

  /** Drops a collection; if that fails now, {@link #dropLeftovers} tries it again. */
  private void drop(Namespace namespace) {
    lane.submit(
        new StoppableTask<>(new DropCollection(namespace), Operation.UNSTOPPABLE),
        false,
        new WriteListener<>() {
          @Override
          public void committed(Integer indexes, OpTime at) {
            // nothing waits for it
          }

          @Override
          public void failed(RuntimeException failure) {
            // another node is primary, or the disk is full
          }
        });
  }
}
