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
    MESSAGE_LOST,
    MESSAGE_DELAYED,
    MESSAGE_DOUBLED,
    MESSAGE_OVERTOOK,
    PARTITION,
    ONE_WAY_PARTITION,
    PORT_CLOSED,
    CONGESTION,
    CONNECTION_RESET,
    KILL,
    POWER_LOSS,
    WRITES_LOST,
    TORN_TAIL,
    FORCE_FAILED,
    CLEAN_RESTART,
    CLOCK_DRIFT,
    CLOCK_STEP,
    SLOW_DISK,
    PAUSE,
    STEP_DOWN,
    CHALLENGE,
    LOST_CANDIDACY,
    PRIORITY_CHANGED,
    VOTES_CHANGED,
    DELAY_CHANGED,
    SPARE_MADE,
    MEMBER_ADDED,
    MEMBER_REMOVED,
    MEMBER_REPLACED,
    MEMBER_WIPED,
    MEMBER_SET_BACK,
    FORCED_RECONFIG,
    RECONFIG,
    ELECTION,
    ROLLBACK,
    DOCUMENT_SAVED,
    TOO_STALE,
    INITIAL_SYNC,
    STREAM_RESUMED,
    RESUMED_ELSEWHERE,
    IDLE_RESUMED,
    HISTORY_LOST,
    INVALIDATED,
    RIGHT_REVOKED,
    USER_ROLLED_BACK,
    OPERATION,
    ACKNOWLEDGED_BY_MAJORITY,
    OUTCOME_UNKNOWN,
    MAJORITY_READ,
    LINEARIZABLE_READ,
    CAUSAL_READ,
    WRITE_SENT_AGAIN,
    REPEATED_WRITE,
    DEFINITION,
    TRANSACTION,
    CONFLICT,
    WAITED,
    COMMIT_SENT_AGAIN,
    TRANSACTION_ROLLED_BACK,
    COMMIT_LOST_AT_STEP_DOWN,
    SETS_SEPARATED,
    ROUND_REPEATED,
    PARTIAL_COPY,
    LINK_FELL_OFF,
    LOG_HELD,
    RANGE_COMPARED,
    CLONED,
    BACKUP_KILLED,
    BACKUP_RESTORED,
    MOMENT_RESTORED,
    BLOCKS_COMPARED,
    SEARCHED,
    SEARCHED_IN_TRANSACTION,
    MEMBERS_COMPARED,
    STORE_DAMAGED,
    LOG_DAMAGED,
    VOTE_DAMAGED,
    COPY_DAMAGED,
    WITNESS_LOST,
    HEALED,
    READS_REFUSED,
    READ_GARBLED,
    COMPACTION_FAILED,
    DATA_RESUMED;

    /** What happens only where files are damaged. */
    public static final Set<Event> OF_DAMAGE = Set.copyOf(EnumSet.range(STORE_DAMAGED, HEALED));

    /** What happens only where reads fail for a while. */
    public static final Set<Event> OF_READ_ERRORS =
        Set.copyOf(EnumSet.range(READS_REFUSED, DATA_RESUMED));

    /** What happens in runs of one set. */
    public static final Set<Event> OF_SET =
        Set.copyOf(EnumSet.range(MESSAGE_LOST, COMMIT_LOST_AT_STEP_DOWN));

    /** What happens only with links. */
    public static final Set<Event> OF_LINKS = Set.copyOf(EnumSet.range(SETS_SEPARATED, CLONED));

    /** What happens only with backups. */
    public static final Set<Event> OF_BACKUPS =
        Set.copyOf(EnumSet.range(BACKUP_KILLED, MOMENT_RESTORED));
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

  /** The kinds among these that have not happened once. */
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
