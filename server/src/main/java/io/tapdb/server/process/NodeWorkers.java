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
 * The worker threads of a node. Requests that may be long have one pool; short requests, timers and
 * the node's own work have another, so requests that run for minutes delay only their own kind. The
 * reserve is a smaller pair of the same kind: a costly {@code currentOp} does not delay the timers
 * of elections.
 */
final class NodeWorkers implements Workers {
  /** By how much a pool grows at most while its threads are held by long tasks. */
  private static final int MAX_GROWTH = 4;

  /** A thread holds the document that it has just read, and a few MiB, before it is charged. */
  static final long HEAP_BYTES_PER_THREAD = 32L << 20;

  /** The pools of clients are this many times as large as those of the reserve. */
  private static final int CLIENT_THREADS_PER_RESERVED = 4;

  private final int processors;
  private final int maxLongRequests;
  private final WorkerPool requests;
  private final WorkerPool brief;
  private final WorkerPool packers;

  /** Apart from the short requests, among which the commit lane is handed over. */
  private final WorkerPool attempts;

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
      int maxThreads,
      int queue,
      BufferGate gate,
      Consumer<Throwable> onFault,
      NodeWorkers reserve) {
    // only short requests begin with more threads than processors: they come to read the disk
    int few = Math.min(threads, Runtime.getRuntime().availableProcessors());
    this.processors = few;
    this.maxLongRequests = maxThreads;
    AdmissionState state = new AdmissionState(System.nanoTime());
    Sharing ofRequests = reserve == null ? Sharing.NONE : Sharing.TAKES_TURNS;
    Sharing ofBrief = reserve == null ? Sharing.NONE : Sharing.YIELDS;
    PoolFactory pools =
        (name, sizes, sharing) ->
            new WorkerPool(prefix + name, sizes, sharing, state, gate, queue, onFault);
    this.requests = pools.create("worker-", new Sizes(few, threads, maxThreads), ofRequests);
    this.brief = pools.create("brief-", new Sizes(threads, threads, maxThreads), ofBrief);
    this.attempts = pools.create("brief-try-", new Sizes(few, threads, threads), ofBrief);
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
  NodeWorkers(
      int threads, int queue, long heapBytes, BufferGate gate, Consumer<Throwable> onFault) {
    this(
        "",
        threads,
        maxThreads(threads, heapBytes),
        queue,
        gate,
        onFault,
        reserveFor(threads, queue, gate, onFault));
  }

  /** The size to which a pool of clients grows. */
  static int maxThreads(int usual, long heapBytes) {
    int min = usual + Math.ceilDiv(usual, MAX_GROWTH);
    return Math.clamp(heapBytes / HEAP_BYTES_PER_THREAD, min, MAX_GROWTH * usual);
  }

  private static NodeWorkers reserveFor(
      int threads, int queue, BufferGate gate, Consumer<Throwable> onFault) {
    int few = Math.ceilDiv(threads, CLIENT_THREADS_PER_RESERVED);
    return new NodeWorkers("reserve-", few, MAX_GROWTH * few, queue, gate, onFault, null);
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
  public boolean tryExecuteAttempt(Runnable task) {
    return attempts.tryExecute(task);
  }

  @Override
  public Preemption.Scope yieldUnless(BooleanSupplier urgent) {
    return Preemption.enter(new YieldingScheduler(admission(), urgent));
  }

  @Override
  public void executeLong(Runnable task, long serviceNanos) {
    requests.executeLong(task, serviceNanos);
  }

  @Override
  public AdmissionState admission() {
    return requests.admission();
  }

  @Override
  public boolean areExhausted() {
    return requests.areExhausted();
  }

  @Override
  public int maxLongRequests() {
    return maxLongRequests;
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
    return Stream.of(requests, brief, attempts, packers, stopped);
  }
}
