// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.report;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** How often each kind of event has happened in a run. */
public final class Coverage {
  /** A kind of event. */
  public enum Event {
    MESSAGE_LOST(true),
    MESSAGE_DELAYED(true),
    MESSAGE_DOUBLED(true),
    MESSAGE_OVERTOOK(true),
    PARTITION(true),
    ONE_WAY_PARTITION(true),
    CONGESTION(true),
    CONNECTION_RESET(true),
    KILL(true),
    POWER_LOSS(true),
    WRITES_LOST(true),
    TORN_TAIL(true),
    FORCE_FAILED(true),
    CLEAN_RESTART(true),
    CLOCK_DRIFT(true),
    CLOCK_STEP(true),
    SLOW_DISK(true),
    PAUSE(true),
    STEP_DOWN(true),
    CHALLENGE(true),
    LOST_CANDIDACY(true),
    PRIORITY_CHANGED(true),
    VOTES_CHANGED(true),
    DELAY_CHANGED(true),
    SPARE_MADE(true),
    MEMBER_ADDED(true),
    MEMBER_REMOVED(true),
    MEMBER_REPLACED(true),
    MEMBER_WIPED(true),
    FORCED_RECONFIG(true),
    RECONFIG(false),
    ELECTION(false),
    ROLLBACK(false),
    DOCUMENT_SAVED(false),
    TOO_STALE(false),
    INITIAL_SYNC(false),
    STREAM_RESUMED(false),
    RESUMED_ELSEWHERE(false),
    IDLE_RESUMED(false),
    HISTORY_LOST(false),
    INVALIDATED(false),
    RIGHT_REVOKED(false),
    USER_ROLLED_BACK(false),
    OPERATION(false),
    ACKNOWLEDGED_BY_MAJORITY(false),
    OUTCOME_UNKNOWN(false),
    MAJORITY_READ(false),
    LINEARIZABLE_READ(false),
    CAUSAL_READ(false),
    WRITE_SENT_AGAIN(false),
    REPEATED_WRITE(false),
    DEFINITION(false),
    TRANSACTION(false),
    CONFLICT(false),
    WAITED(false),
    COMMIT_SENT_AGAIN(false),
    TRANSACTION_ROLLED_BACK(false),
    COMMIT_LOST_AT_STEP_DOWN(false),
    SETS_SEPARATED(true),
    ROUND_REPEATED(false),
    PARTIAL_COPY(false),
    LINK_FELL_OFF(false),
    LOG_HELD(false),
    RANGE_COMPARED(false),
    CLONED(false),
    BACKUP_KILLED(true),
    BACKUP_RESTORED(false),
    MOMENT_RESTORED(false);

    /** What happens in runs of one set. */
    public static final Set<Event> OF_SET =
        Set.copyOf(EnumSet.range(MESSAGE_LOST, COMMIT_LOST_AT_STEP_DOWN));

    /** What happens only with links. */
    public static final Set<Event> OF_LINKS = Set.copyOf(EnumSet.range(SETS_SEPARATED, CLONED));

    /** What happens only with backups. */
    public static final Set<Event> OF_BACKUPS =
        Set.copyOf(EnumSet.range(BACKUP_KILLED, MOMENT_RESTORED));

    private final boolean fault;

    Event(boolean fault) {
      this.fault = fault;
    }

    /** Whether it is an injected fault, rather than something the set does. */
    public boolean isFault() {
      return fault;
    }
  }

  private final Map<Event, Long> counts = new EnumMap<>(Event.class);

  /** Counts one event. */
  public void count(Event event) {
    counts.merge(event, 1L, Long::sum);
  }

  /** Adds the counts of another run. */
  public synchronized void add(Coverage other) {
    other.counts.forEach((event, count) -> counts.merge(event, count, Long::sum));
  }

  public long of(Event event) {
    return counts.getOrDefault(event, 0L);
  }

  /** Those of these kinds that have not happened once. */
  public List<Event> missing(Set<Event> kinds) {
    return kinds.stream().filter(event -> of(event) == 0).sorted().toList();
  }

  /** All counts in one line. */
  @Override
  public String toString() {
    return counts.entrySet().stream()
        .map(each -> each.getKey().name().toLowerCase(Locale.ROOT) + " " + each.getValue())
        .collect(Collectors.joining(", "));
  }
}
