// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.engine.admission.AdmissionState;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.replica.port.Workers;
import io.tapdb.server.process.PoolGrowth.Sizes;
import io.tapdb.server.process.WorkerPool.Sharing;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The worker threads of a node. Requests that may be long have one pool, whose threads they leave
 * once they take turns; short requests, timers and the node's own work have another. The reserve is
 * a smaller pair of the same kind: a costly {@code currentOp} does not delay the timers of
 * elections.
 */
final class NodeWorkers implements Workers {
  /** By how much a pool grows at most while its threads are held by tasks that block. */
  private static final int MAX_GROWTH = 4;

  /** The pools of clients are this many times as large as those of the reserve. */
  private static final int CLIENT_THREADS_PER_RESERVED = 4;

  private final int processors;
  private final WorkerPool requests;
  private final WorkerPool brief;
  private final WorkerPool packers;

  /**
   * One thread, so that the requests of a closed socket leave the processors to the event loops.
   */
  private final WorkerPool stopped;

  /** Null in the reserve itself. */
  private final NodeWorkers reserve;

  private interface PoolFactory {
    WorkerPool create(String name, Sizes sizes, Sharing sharing);
  }

  private NodeWorkers(
      String prefix,
      int threads,
      int queue,
      BufferGate gate,
      Consumer<Throwable> onFault,
      NodeWorkers reserve) {
    // only short requests begin with more threads than processors: they come to read the disk
    int few = Math.min(threads, Runtime.getRuntime().availableProcessors());
    this.processors = few;
    int maxThreads = MAX_GROWTH * threads;
    AdmissionState state = new AdmissionState(System.nanoTime());
    Sharing ofRequests = reserve == null ? Sharing.NONE : Sharing.TAKES_TURNS;
    Sharing ofBrief = reserve == null ? Sharing.NONE : Sharing.YIELDS;
    PoolFactory pools =
        (name, sizes, sharing) ->
            new WorkerPool(prefix + name, sizes, sharing, state, gate, queue, onFault);
    this.requests = pools.create("worker-", new Sizes(few, threads, maxThreads), ofRequests);
    this.brief = pools.create("brief-", new Sizes(threads, threads, maxThreads), ofBrief);
    this.packers = pools.create("packer-", new Sizes(few, few, few), Sharing.NONE);
    this.stopped = pools.create("brief-end-", new Sizes(1, 1, threads), Sharing.NONE);
    this.reserve = reserve;
  }

  /**
   * Pools without threads so far.
   *
   * @param threads the usual number in each pool of clients
   * @param queue number of tasks that wait in a pool at which it refuses new requests
   */
  NodeWorkers(int threads, int queue, BufferGate gate, Consumer<Throwable> onFault) {
    this("", threads, queue, gate, onFault, reserveFor(threads, queue, gate, onFault));
  }

  private static NodeWorkers reserveFor(
      int threads, int queue, BufferGate gate, Consumer<Throwable> onFault) {
    int few = Math.ceilDiv(threads, CLIENT_THREADS_PER_RESERVED);
    return new NodeWorkers("reserve-", few, queue, gate, onFault, null);
  }

  @Override
  public void execute(Runnable task) {
    brief.execute(task);
  }

  @Override
  public boolean tryExecute(Runnable task) {
    return requests.tryExecute(task);
  }

  @Override
  public boolean tryExecuteShort(Runnable task) {
    return brief.tryExecute(task);
  }

  @Override
  public Preemption.Scope yieldUnless(BooleanSupplier urgent) {
    return Preemption.enter(new YieldingScheduler(admission(), urgent));
  }

  @Override
  public void executeLong(Runnable task, long serviceNanos, long ageNanos) {
    requests.executeLong(task, serviceNanos, ageNanos);
  }

  @Override
  public AdmissionState admission() {
    return requests.admission();
  }

  @Override
  public int processors() {
    return processors;
  }

  @Override
  public boolean areIdle() {
    return requests.areIdle();
  }

  @Override
  public void executeStopped(Runnable task) {
    stopped.execute(task);
  }

  /** The threads that parse and encode long messages, an administrator's among them. */
  Executor packers() {
    return packers;
  }

  @Override
  public void schedule(long afterMillis, Runnable task) {
    brief.schedule(afterMillis, task);
  }

  @Override
  public NodeWorkers reserve() {
    return reserve == null ? this : reserve;
  }

  @Override
  public boolean stop() {
    List<WorkerPool> pools =
        Stream.of(this, reserve()).distinct().flatMap(NodeWorkers::pools).toList();
    pools.forEach(WorkerPool::shutDown);
    return pools.stream().allMatch(WorkerPool::stop);
  }

  private Stream<WorkerPool> pools() {
    return Stream.of(requests, brief, packers, stopped);
  }
}
