// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.concern;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.Wait;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.port.Workers;
import io.tapdb.replica.sync.Progress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Acknowledgements that wait for write concerns, ordered by oplog position and released as members
 * report progress; no thread blocks. Thread-safe.
 *
 * <p>A write can only be acknowledged in the term in which it was made. When this member is no
 * longer primary in that term, writes that still wait for other members fail, because they may be
 * rolled back.
 */
public final class ConcernWaiters {
  private static final long NEVER = Long.MAX_VALUE;

  private final Membership member;
  private final NodeClock clock;
  private final Workers workers;
  private final Map<WriteConcernProgress.Wanted, PriorityQueue<Waiter>> waiting = new HashMap<>();
  private final AtomicInteger size = new AtomicInteger();
  private long nextTimeout = NEVER;
  private long waitedMillis;
  private long waits;
  private long timeouts;

  /** Called once when a wait ends. */
  public interface Listener {
    /**
     * The wait is over.
     *
     * @param error null when the concern is satisfied
     */
    void ended(WriteConcernError error);
  }

  private record Waiter(
      OpTime at,
      WriteConcern concern,
      RunningOperation operation,
      long since,
      long deadline,
      Listener listener) {}

  private record Ended(Waiter waiter, WriteConcernError error) {
    void tell() {
      waiter.listener().ended(error);
    }
  }

  /** Creates an empty queue. */
  public ConcernWaiters(Membership member, NodeClock clock, Workers workers) {
    this.member = member;
    this.clock = clock;
    this.workers = workers;
  }

  /** Subscribes to progress. */
  public void start() {
    if (member.isInSet()) {
      member.progress().onMoved(this::moved);
      member.progress().onLeadershipEnded(this::leadershipEnded);
      viewChanged();
    }
  }

  /**
   * Calls the listener once the concern is satisfied or cannot be: at once if that is already
   * known.
   *
   * @param at the entry that members must have
   * @param operation ends the wait when it is killed or exceeds its time limit
   */
  public void await(
      WriteConcern concern, OpTime at, RunningOperation operation, Listener listener) {
    Optional<WriteConcernError> never = impossible(concern);
    if (never.isPresent()) {
      listener.ended(never.get());
      return;
    }
    long now = clock.nanos();
    long deadline =
        concern.timeoutMillis() == 0 ? NEVER : now + concern.timeoutMillis() * 1_000_000;
    operation.waitsFor(Wait.MEMBERS);
    Waiter waiter = new Waiter(at, concern, operation, now, deadline, listener);
    if (!add(waiter)) {
      listener.ended(null);
      return;
    }
    if (member.view().config().map(config -> needsApplied(concern, config)).orElse(false)) {
      member.progress().appliedWanted(now);
    }
    if (!leads(at.term())) {
      // the wait may have ended before the waiter was registered
      end(other -> other == waiter ? steppedDown(other) : null);
    }
  }

  /** Whether other members can satisfy a concern before the write is on their disks. */
  private static boolean needsApplied(WriteConcern concern, SetConfig config) {
    return concern.journaling() != WriteConcern.Journaling.YES
        && switch (concern.who()) {
          case WriteConcern.Who.Majority majority -> !config.majorityJournals();
          case WriteConcern.Who.Members members -> members.count() > 1;
          case WriteConcern.Who.Mode mode -> true;
          case WriteConcern.Who.Tags tags -> true;
        };
  }

  /** Adds a waiter; returns false if it need not wait. */
  private synchronized boolean add(Waiter waiter) {
    // register first, so that any progress from here on is checked against this waiter
    size.incrementAndGet();
    WriteConcernProgress.Wanted wanted =
        WriteConcernProgress.Wanted.of(waiter.concern(), waiter.at().term());
    waits++;
    if (reach().map(reach -> isReached(waiter, reach.of(wanted))).orElse(false)) {
      size.decrementAndGet();
      return false;
    }
    waiting
        .computeIfAbsent(wanted, key -> new PriorityQueue<>(Comparator.comparing(Waiter::at)))
        .add(waiter);
    checkLater(waiter.deadline());
    return true;
  }

  private static boolean isReached(Waiter waiter, OpTime reached) {
    return !waiter.at().isAfter(reached);
  }

  private Optional<WriteConcernProgress> reach() {
    SetView view = member.view();
    Progress progress = member.progress();
    OpTime committed = progress.committed().opTime();
    List<Progress.Row> rows = progress.rows();
    return view.config()
        .map(config -> new WriteConcernProgress(config, view.core().selfId(), committed, rows));
  }

  /** Releases the waiters whose concerns are satisfied now. */
  private void moved() {
    if (size.get() > 0) {
      release().forEach(Ended::tell);
    }
  }

  private synchronized List<Ended> release() {
    List<Ended> released = new ArrayList<>();
    reach().ifPresent(reach -> release(reach, released));
    return released;
  }

  private void release(WriteConcernProgress reach, List<Ended> released) {
    Iterator<Map.Entry<WriteConcernProgress.Wanted, PriorityQueue<Waiter>>> each =
        waiting.entrySet().iterator();
    while (each.hasNext()) {
      Map.Entry<WriteConcernProgress.Wanted, PriorityQueue<Waiter>> entry = each.next();
      OpTime reached = reach.of(entry.getKey());
      PriorityQueue<Waiter> queue = entry.getValue();
      while (!queue.isEmpty() && isReached(queue.peek(), reached)) {
        released.add(ended(queue.remove(), null));
      }
      if (queue.isEmpty()) {
        each.remove();
      }
    }
  }

  private Ended ended(Waiter waiter, WriteConcernError error) {
    size.decrementAndGet();
    waitedMillis += (clock.nanos() - waiter.since()) / 1_000_000;
    if (error != null && error.timedOut()) {
      timeouts++;
    }
    return new Ended(waiter, error);
  }

  /** Checks all waiters again after a possible change of configuration. */
  private void viewChanged() {
    long counter = member.view().counter();
    moved();
    end(waiter -> impossible(waiter.concern()).orElse(null));
    member.whenChanged(counter, this::viewChanged);
  }

  private void leadershipEnded() {
    // writes that are committed by now are still acknowledged
    moved();
    end(waiter -> leads(waiter.at().term()) ? null : steppedDown(waiter));
  }

  private boolean leads(long term) {
    return member.progress().leadTerm() == term;
  }

  private static WriteConcernError steppedDown(Waiter waiter) {
    return WriteConcernError.of(
        ErrorCode.PRIMARY_STEPPED_DOWN,
        "Primary stepped down while waiting for replication",
        waiter.concern());
  }

  /** Ends the waits for which there is an error. */
  private void end(Function<Waiter, WriteConcernError> error) {
    if (size.get() == 0) {
      return;
    }
    List<Ended> all = new ArrayList<>();
    synchronized (this) {
      for (PriorityQueue<Waiter> queue : waiting.values()) {
        Iterator<Waiter> each = queue.iterator();
        while (each.hasNext()) {
          Waiter waiter = each.next();
          WriteConcernError problem = error.apply(waiter);
          if (problem != null) {
            each.remove();
            all.add(ended(waiter, problem));
          }
        }
      }
      waiting.values().removeIf(PriorityQueue::isEmpty);
    }
    all.forEach(Ended::tell);
  }

  /** Ends the waits of operations that were killed or exceeded their time limit. */
  public void endStopped() {
    end(ConcernWaiters::stopped);
  }

  private static WriteConcernError stopped(Waiter waiter) {
    try {
      waiter.operation().checkForInterrupt();
      return null;
    } catch (TapdbException stopped) {
      return WriteConcernError.of(stopped.code(), stopped.getMessage(), waiter.concern());
    }
  }

  /** Ends all waits, because the node shuts down. */
  public void close() {
    end(
        waiter ->
            WriteConcernError.of(
                ErrorCode.INTERRUPTED_AT_SHUTDOWN, "the node is shutting down", waiter.concern()));
  }

  private void checkLater(long deadline) {
    if (deadline < nextTimeout) {
      nextTimeout = deadline;
      long nanos = Math.max(0, deadline - clock.nanos());
      workers.schedule((nanos + 999_999) / 1_000_000, this::timeOut);
    }
  }

  /** One check for all waiters whose time limit has passed, however many there are. */
  private void timeOut() {
    long now = clock.nanos();
    end(
        waiter ->
            waiter.deadline() != NEVER && waiter.deadline() - now <= 0 ? timedOut(waiter) : null);
    synchronized (this) {
      nextTimeout = NEVER;
      long next = NEVER;
      for (PriorityQueue<Waiter> queue : waiting.values()) {
        for (Waiter waiter : queue) {
          next = Math.min(next, waiter.deadline());
        }
      }
      checkLater(next);
    }
  }

  private WriteConcernError timedOut(Waiter waiter) {
    WriteConcernProgress.Wanted wanted =
        WriteConcernProgress.Wanted.of(waiter.concern(), waiter.at().term());
    return WriteConcernError.timeout(
        waiter.concern(), MissingMembers.of(member, wanted, waiter.at()));
  }

  /** Why the current configuration can never satisfy a concern; empty if it can. */
  public Optional<WriteConcernError> impossible(WriteConcern concern) {
    Optional<SetConfig> config = member.view().config();
    if (config.isEmpty()) {
      return Optional.empty();
    }
    return switch (concern.who()) {
      case WriteConcern.Who.Majority majority -> Optional.empty();
      case WriteConcern.Who.Members members ->
          members.count() > dataMembers(config.get())
              ? Optional.of(
                  WriteConcernError.of(
                      ErrorCode.UNSATISFIABLE_WRITE_CONCERN,
                      "Not enough data-bearing nodes",
                      concern))
              : Optional.empty();
      case WriteConcern.Who.Mode mode ->
          config.get().settings().modes().containsKey(mode.name())
              ? Optional.empty()
              : Optional.of(unknownMode(mode.name(), concern));
      case WriteConcern.Who.Tags tags -> tooFewTagged(tags, config.get(), concern);
    };
  }

  private static Optional<WriteConcernError> tooFewTagged(
      WriteConcern.Who.Tags tags, SetConfig config, WriteConcern concern) {
    for (Map.Entry<String, Integer> tag : tags.counts().entrySet()) {
      long values =
          config.members().stream()
              .map(each -> each.tags().get(tag.getKey()))
              .filter(Objects::nonNull)
              .distinct()
              .count();
      if (values < tag.getValue()) {
        return Optional.of(
            WriteConcernError.of(
                values == 0 ? ErrorCode.NO_SUCH_KEY : ErrorCode.UNSATISFIABLE_WRITE_CONCERN,
                "the members have " + values + " values of the tag '" + tag.getKey() + "'",
                concern));
      }
    }
    return Optional.empty();
  }

  private static WriteConcernError unknownMode(String name, WriteConcern concern) {
    return WriteConcernError.of(
        ErrorCode.UNKNOWN_REPL_WRITE_CONCERN,
        "No write concern mode named '" + name + "' found in replica set configuration",
        concern);
  }

  private static long dataMembers(SetConfig config) {
    int count = 0;
    for (Member each : config.members()) {
      count += each.isArbiter() ? 0 : 1;
    }
    return count;
  }

  /** The number of waiters. */
  public int size() {
    return size.get();
  }

  /** The number of those that have waited for longer than that. */
  public synchronized int olderThan(long millis) {
    long now = clock.nanos();
    return (int)
        waiting.values().stream()
            .flatMap(PriorityQueue::stream)
            .filter(waiter -> now - waiter.since() > millis * 1_000_000)
            .count();
  }

  /**
   * Totals so far.
   *
   * @param waits how many acknowledgements depended on other members
   * @param waitedMillis total time they waited
   * @param timeouts how many exceeded the time limit of their concern
   */
  public record Counts(long waits, long waitedMillis, long timeouts) {}

  public synchronized Counts counts() {
    return new Counts(waits, waitedMillis, timeouts);
  }
}
