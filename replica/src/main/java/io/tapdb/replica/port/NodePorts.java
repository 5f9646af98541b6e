// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.script.ScriptEngine;
import io.tapdb.document.sort.Spill;
import io.tapdb.engine.io.Flusher;
import io.tapdb.oplog.LogDisk;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.SyncListener;
import io.tapdb.replica.peer.OtherSets;
import io.tapdb.replica.peer.Peers;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Everything outside of a node that it uses: disks, clocks, randomness, threads, network and log.
 *
 * @param oplogDisk where the oplog is stored
 * @param stores opens the stores
 * @param spills temporary files for large sorts
 * @param scripts runs server-side JavaScript
 * @param clock wall clock and monotonic clock
 * @param random source of randomness; thread-safe
 * @param workers threads for requests, and a timer
 * @param threads background threads that sync the oplog and flush
 * @param peers the other members of the set
 * @param otherSets the origins of links
 * @param log the structured log
 * @param process facts about the process
 * @param onFault called when it is unsafe to continue; must stop the node
 */
public record NodePorts(
    LogDisk oplogDisk,
    StoreFiles stores,
    Supplier<Spill> spills,
    ScriptEngine scripts,
    NodeClock clock,
    RandomGenerator random,
    Workers workers,
    Threads threads,
    Peers peers,
    OtherSets otherSets,
    NodeLog log,
    ProcessFacts process,
    Consumer<Throwable> onFault) {

  /** A copy with another clock. */
  public NodePorts withClock(NodeClock other) {
    return new NodePorts(
        oplogDisk, stores, spills, scripts, other, random, workers, threads, peers, otherSets, log,
        process, onFault);
  }

  /** A copy with another disk for the oplog. */
  public NodePorts withOplogDisk(LogDisk other) {
    return new NodePorts(
        other, stores, spills, scripts, clock, random, workers, threads, peers, otherSets, log,
        process, onFault);
  }

  /** A copy with other peers. */
  public NodePorts withPeers(Peers other) {
    return new NodePorts(
        oplogDisk, stores, spills, scripts, clock, random, workers, threads, other, otherSets, log,
        process, onFault);
  }

  /** A copy with another log. */
  public NodePorts withLog(NodeLog other) {
    return new NodePorts(
        oplogDisk, stores, spills, scripts, clock, random, workers, threads, peers, otherSets,
        other, process, onFault);
  }

  /** The background work of a node, on its own threads or controlled by a simulator. */
  public interface Threads {
    /** A background task. */
    interface Background extends AutoCloseable {
      /** Wakes the task, because there may be something to do. */
      void wake();

      @Override
      void close();
    }

    /**
     * Syncs the oplog to disk whenever something was appended, and reports how far it is durable.
     */
    Background committer(
        Oplog oplog, SyncListener syncs, Consumer<OpTime> onDurable, Consumer<Throwable> onFault);

    /**
     * A serial executor with its own thread: runs tasks one at a time, in order, and without delay
     * from other work. An exception that a task throws is a fault of the node.
     */
    Executor serial(String name);

    /** Flushes, spills and cleans up whenever necessary. */
    Background flusher(
        Flusher.Maintenance maintenance, Flusher.Listener listener, Consumer<Throwable> onFault);
  }
}
