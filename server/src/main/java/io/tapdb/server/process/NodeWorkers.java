// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.replica.port.Workers;
import java.util.List;
import java.util.function.Consumer;

/**
 * The worker threads of a node, in three pools, so that queries that run for minutes delay only
 * their own kind: new requests; short requests and work that has begun; and the reserve.
 */
final class NodeWorkers implements Workers {
  /** By how much a pool grows at most while its threads are held by long tasks. */
  private static final int MAX_GROWTH = 4;

  private final WorkerPool requests;
  private final WorkerPool brief;
  private final WorkerPool reserve;

  /**
   * Pools without threads so far.
   *
   * @param threads the usual number in each pool of clients
   * @param queue number of tasks that wait in a pool at which it refuses new requests
   */
  NodeWorkers(int threads, int queue, Consumer<Throwable> onFault) {
    int few = Math.ceilDiv(threads, 4);
    requests = new WorkerPool("worker-", threads, MAX_GROWTH * threads, queue, onFault);
    brief = new WorkerPool("brief-", threads, MAX_GROWTH * threads, queue, onFault);
    reserve = new WorkerPool("reserve-", few, MAX_GROWTH * few, queue, onFault);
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
  public void schedule(long afterMillis, Runnable task) {
    brief.schedule(afterMillis, task);
  }

  @Override
  public Workers reserve() {
    return reserve;
  }

  @Override
  public boolean stop() {
    List<WorkerPool> pools = List.of(requests, brief, reserve);
    pools.forEach(WorkerPool::shutDown);
    return pools.stream().allMatch(WorkerPool::stop);
  }
}
