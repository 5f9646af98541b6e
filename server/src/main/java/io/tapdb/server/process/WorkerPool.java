// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.engine.admission.AdmissionPolicy;
import io.tapdb.engine.admission.AdmissionState;
import io.tapdb.engine.admission.DeferredReads;
import io.tapdb.engine.admission.Demand;
import io.tapdb.engine.admission.RunQueue;
import io.tapdb.replica.port.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Threads that run tasks as a {@link RunQueue} decides, and their timer. While tasks wait, the
 * timer looks at the pool: {@link PoolGrowth} adds slots, and interrupted tasks are woken.
 */
public final class WorkerPool implements Workers {
  /** How the tasks of a pool give way to short requests. */
  enum Sharing {
    NONE,
    /** They offer their processors, but never wait for a slot: others may be waiting for them. */
    YIELDS,
    TAKES_TURNS
  }

  private static final int STOP_SECONDS = 5;

  /** A task without a checkpoint in so many looks may be blocked, and loses its slot. */
  private static final int LOOKS_OF_LEASE = 2;

  /**
   * A long task on busy processors more likely waits for one. If it lost its slot as soon, ever
   * more tasks would run, and be late for the same reason.
   */
  private static final int LOOKS_OF_BUSY_LEASE = 20;

  private final ThreadPoolExecutor threads;
  private final ScheduledThreadPoolExecutor timer;
  private final PoolGrowth.Sizes sizes;
  private final Sharing sharing;
  private final AdmissionState admission;
  private final BufferGate gate;
  private final int queueLimit;
  private final Consumer<Throwable> onFault;
  private final AtomicLong looks = new AtomicLong();

  // guarded by this
  private final RunQueue<WorkerTask> queue;
  private final DeferredReads<WorkerTask> deferred = new DeferredReads<>();
  private long ended;
  private boolean watched;
  private boolean closed;

  // what the queue said last, for readers without the lock
  private volatile boolean idle = true;
  private volatile boolean crowded;
  private volatile boolean hasDeferred;

  /**
   * A pool that does not grow.
   *
   * @param threads maximum number; idle ones end
   * @param queue number of waiting tasks at which new requests are refused
   * @param onFault called with exceptions that escape a task
   */
  public WorkerPool(int threads, int queue, Consumer<Throwable> onFault) {
    this(
        "worker-",
        new PoolGrowth.Sizes(threads, threads, threads),
        Sharing.NONE,
        new AdmissionState(System.nanoTime()),
        BufferGate.ofJvm(),
        queue,
        onFault);
  }

  WorkerPool(
      String name,
      PoolGrowth.Sizes sizes,
      Sharing sharing,
      AdmissionState admission,
      BufferGate gate,
      int queueLimit,
      Consumer<Throwable> onFault) {
    this.sizes = sizes;
    this.sharing = sharing;
    this.admission = admission;
    this.gate = gate;
    this.onFault = onFault;
    this.queueLimit = queueLimit;
    this.queue = new RunQueue<>(sizes.first(), sizes.max());
    // the run queue limits the threads
    this.threads =
        new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, 10, TimeUnit.SECONDS, new SynchronousQueue<>(), named(name));
    this.timer = new ScheduledThreadPoolExecutor(1, named(name + "timer-"));
    timer.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    timer.setRemoveOnCancelPolicy(true);
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  private static ThreadFactory named(String prefix) {
    return Thread.ofPlatform().daemon().name(prefix, 1).factory();
  }

  @Override
  public void execute(Runnable task) {
    executeLong(task, 0, 0);
  }

  @Override
  public void executeLong(Runnable task, long serviceNanos, long ageNanos) {
    var unused = submit(task, serviceNanos, ageNanos, Integer.MAX_VALUE);
  }

  @Override
  public boolean tryExecute(Runnable task) {
    return submit(task, 0, 0, queueLimit);
  }

  private boolean submit(Runnable work, long serviceNanos, long ageNanos, int limit) {
    long now = System.nanoTime();
    WorkerTask task =
        new WorkerTask(
            this, work, sharing == Sharing.TAKES_TURNS ? serviceNanos : 0, now - ageNanos);
    List<WorkerTask> due;
    synchronized (this) {
      if (waiting() >= limit) {
        return false;
      }
      if (!closed) {
        task.enter(queue, demandForSlots(now), now);
      }
      due = grantSlots(now);
    }
    due.forEach(this::begin);
    return true;
  }

  /** Begins a task that helps another one and holds no slot, if a processor is idle. */
  boolean tryBeside(Runnable work) {
    WorkerTask helper = WorkerTask.helper(this, work);
    synchronized (this) {
      if (closed || sharing != Sharing.TAKES_TURNS || !allowsHelpers(1)) {
        return false;
      }
      queue.beginWithoutSlot(helper);
    }
    begin(helper);
    return true;
  }

  /** Whether processors are left for all its tasks, and so many more. */
  synchronized boolean allowsHelpers(int more) {
    return AdmissionPolicy.allowsHelpers(
        admission.demand(System.nanoTime()),
        queue.begun().size() + waiting() + more,
        sizes.first());
  }

  private int waiting() {
    return queue.waiting() + deferred.size();
  }

  private Demand demandForSlots(long nowNanos) {
    return sharing == Sharing.TAKES_TURNS ? admission.demand(nowNanos) : Demand.NONE;
  }

  /** Takes the slot of a running task, which queues for another. */
  void requeue(WorkerTask task, Demand demand, long nowNanos) {
    change(() -> task.enter(queue, demand, nowNanos));
  }

  /** Leaves the slot and the thread of a task to others, while it waits for memory. */
  void standAside(WorkerTask task) {
    change(
        () -> {
          queue.pays(task);
          queue.releaseSlot(task);
        });
  }

  /** Ends that for a task that does not pay for its thread; it goes on without a slot. */
  void rejoin(WorkerTask task) {
    change(() -> queue.stopsPaying(task));
  }

  void cancelWait(WorkerTask task) {
    change(() -> queue.cancelWait(task));
  }

  private void change(Runnable underLock) {
    List<WorkerTask> due;
    synchronized (this) {
      underLock.run();
      due = grantSlots(System.nanoTime());
    }
    due.forEach(this::begin);
  }

  /** Follows each change of the queue, under the lock. Returns the tasks that need a thread. */
  private List<WorkerTask> grantSlots(long nowNanos) {
    if (closed) {
      deferred.all().forEach(this::beginAgain);
    }
    List<WorkerTask> due = new ArrayList<>(1);
    for (WorkerTask task = queue.next(nowNanos); task != null; task = queue.next(nowNanos)) {
      if (!task.grant()) {
        due.add(task);
      }
    }
    idle = queue.fresh() == 0;
    crowded = !closed && queue.paying() >= sizes.forWaiting();
    hasDeferred = deferred.size() > 0;
    if (!watched && waiting() > 0 && sizes.max() > sizes.first()) {
      watched = true;
      new Watch().lookSoon();
    }
    if (closed && queue.begun().isEmpty()) {
      threads.shutdown();
    }
    return due;
  }

  private void begin(WorkerTask first) {
    // the thread must not keep its first task, and that task's request, while it runs later ones
    AtomicReference<WorkerTask> next = new AtomicReference<>(first);
    threads.execute(
        () -> {
          while (next.getPlain() != null) {
            next.setPlain(run(next.getPlain()));
          }
        });
  }

  /** Returns the next task for this thread, or null. */
  private WorkerTask run(WorkerTask task) {
    try {
      task.run();
    } catch (Throwable fault) {
      onFault.accept(fault);
    }
    var unused = Thread.interrupted();
    List<WorkerTask> due;
    synchronized (this) {
      ended++;
      queue.ended(task);
      if (task.successor() != null) {
        deferred.add(task.successor(), task.successor().wasCutShort());
      }
      due = grantSlots(System.nanoTime());
    }
    WorkerTask next = due.isEmpty() ? null : due.removeFirst();
    due.forEach(this::begin);
    return next;
  }

  /** Sizes the pool during one stretch in which tasks wait. It runs on the timer's thread. */
  private final class Watch {
    private PoolGrowth growth = newGrowth();
    private int longSlots = sizes.first();
    private int count;
    private boolean wereIdle;

    private PoolGrowth newGrowth() {
      return new PoolGrowth(sizes, () -> wereIdle, ended);
    }

    void lookSoon() {
      var unused = timer.schedule(this::look, PoolGrowth.LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void look() {
      if (count++ % PoolGrowth.LOOKS_FOR_IDLENESS == 0) {
        // the first answer is about the time before this stretch
        wereIdle = ProcessorLoad.wereIdle() && count > 1;
        longSlots = AdmissionPolicy.slots(longSlots, sizes.first(), sizes.max(), wereIdle);
      }
      change(this::resize);
      // one thread looks for all, since hundreds that poll would take a processor
      for (WorkerTask task : interruptible()) {
        if (task.isInterrupted()) {
          change(() -> beginAgain(task));
          task.wake();
        }
      }
    }

    private void resize() {
      long look = looks.incrementAndGet();
      if (closed) {
        return;
      }
      // one at a time, since each takes further memory once it runs
      WorkerTask again = deferred.next(WorkerTask::takesRoom, queue.fresh() == 0);
      if (again != null) {
        again.enter(queue, Demand.NONE, System.nanoTime());
      }
      if (waiting() == 0 && queue.begun().size() < sizes.first()) {
        queue.resize(sizes.first(), sizes.first());
        watched = false;
        return;
      }
      if (!queue.waitingLong().isEmpty() || demandForSlots(System.nanoTime()) != Demand.NONE) {
        queue.begun().stream()
            .filter(
                task ->
                    look - task.activeAtLook()
                        >= (task.isLong() && !wereIdle ? LOOKS_OF_BUSY_LEASE : LOOKS_OF_LEASE))
            .forEach(queue::releaseSlot);
      }
      if (queue.fresh() < sizes.first()) {
        growth = newGrowth();
      }
      long longBefore = look - growth.looksOfLongTask();
      long held =
          queue.runningFresh().stream().filter(task -> task.grantedAtLook() <= longBefore).count();
      queue.resize(growth.next(ended, queue.fresh(), (int) held), longSlots);
      lookSoon();
    }
  }

  private synchronized List<WorkerTask> interruptible() {
    List<WorkerTask> all = new ArrayList<>(queue.waitingLong());
    all.addAll(deferred.all());
    return all;
  }

  /** Queues a task if it is a deferred one; under the lock. */
  private void beginAgain(WorkerTask task) {
    if (deferred.remove(task)) {
      task.enter(queue, Demand.NONE, System.nanoTime());
    }
  }

  /** Whether more tasks pay for their threads than the pool usually has. */
  boolean isCrowded() {
    return crowded;
  }

  synchronized boolean hasBacklog() {
    return queue.hasBacklog(System.nanoTime());
  }

  boolean hasDeferred() {
    return hasDeferred;
  }

  long looks() {
    return looks.get();
  }

  BufferGate gate() {
    return gate;
  }

  Sharing sharing() {
    return sharing;
  }

  @Override
  public AdmissionState admission() {
    return admission;
  }

  @Override
  public boolean areIdle() {
    return idle;
  }

  @Override
  public void schedule(long afterMillis, Runnable task) {
    // the timer only passes work on, and the pool accepts it however full it is
    var unused = timer.schedule(() -> execute(task), afterMillis, TimeUnit.MILLISECONDS);
  }

  /** Stops accepting tasks; those that it has are still run. */
  void shutDown() {
    timer.shutdownNow();
    change(
        () -> {
          closed = true;
          // without the timer, nothing else would wake those that were interrupted
          queue.resize(sizes.max(), Integer.MAX_VALUE);
        });
  }

  @Override
  public boolean stop() {
    shutDown();
    try {
      return threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
