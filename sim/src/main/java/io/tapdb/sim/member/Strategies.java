// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.member;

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
 * @param afterStart what happens to a member that has started
 */
public record Strategies(
    Durability durability,
    BeforeStart beforeStart,
    UnaryOperator<Dispatcher> receiving,
    Consumer<SimMember> afterStart) {
  /** Correct behavior. */
  public static final Strategies HONEST =
      new Strategies(Durability.HONEST, disk -> {}, UnaryOperator.identity(), member -> {});

  /** What happens to a disk while no node runs on it. */
  public interface BeforeStart {
    void change(MemoryDisk disk) throws IOException;
  }

  /** Returns these strategies with another treatment of stopped disks. */
  public Strategies with(BeforeStart other) {
    return new Strategies(durability, other, receiving, afterStart);
  }

  /** Returns these strategies with another way to sync the log. */
  public Strategies with(Durability other) {
    return new Strategies(other, beforeStart, receiving, afterStart);
  }

  /** Returns these strategies with another way to receive requests. */
  public Strategies receiving(UnaryOperator<Dispatcher> other) {
    return new Strategies(durability, beforeStart, other, afterStart);
  }

  /** Returns these strategies with another treatment of members that have started. */
  public Strategies afterStart(Consumer<SimMember> other) {
    return new Strategies(durability, beforeStart, receiving, other);
  }
}
