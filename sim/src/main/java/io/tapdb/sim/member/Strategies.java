// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.member;

import io.tapdb.commands.ReplicaNode;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.replica.port.Dispatcher;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The surroundings of members that a test may replace by faulty ones, to see whether an invariant
 * finds it.
 *
 * @param durability how the log is synced
 * @param beforeStart what happens to a disk while no node runs on it
 * @param receiving how a member receives requests
 * @param afterStart what happens to a node that has started
 * @param midWrite receives a task of each set, by which a client reads all documents of the member
 *     that is at work, even in the middle of a write
 */
public record Strategies(
    Durability durability,
    BeforeStart beforeStart,
    UnaryOperator<Dispatcher> receiving,
    Consumer<ReplicaNode> afterStart,
    Consumer<Runnable> midWrite) {
  /** Correct behavior. */
  public static final Strategies HONEST =
      new Strategies(
          Durability.HONEST, disk -> {}, UnaryOperator.identity(), node -> {}, reader -> {});

  /** What happens to a disk while no node runs on it. */
  public interface BeforeStart {
    void change(MemoryDisk disk) throws IOException;
  }

  /** Returns these strategies with another treatment of stopped disks. */
  public Strategies with(BeforeStart other) {
    return new Strategies(durability, other, receiving, afterStart, midWrite);
  }

  /** Returns these strategies with another way to sync the log. */
  public Strategies with(Durability other) {
    return new Strategies(other, beforeStart, receiving, afterStart, midWrite);
  }

  /** Returns these strategies with another way to receive requests. */
  public Strategies receiving(UnaryOperator<Dispatcher> other) {
    return new Strategies(durability, beforeStart, other, afterStart, midWrite);
  }

  /** Returns these strategies with another treatment of nodes that have started. */
  public Strategies afterStart(Consumer<ReplicaNode> other) {
    return new Strategies(durability, beforeStart, receiving, other, midWrite);
  }

  /** Returns these strategies with somebody who lets a client read in the middle of writes. */
  public Strategies midWrite(Consumer<Runnable> other) {
    return new Strategies(durability, beforeStart, receiving, afterStart, other);
  }
}
