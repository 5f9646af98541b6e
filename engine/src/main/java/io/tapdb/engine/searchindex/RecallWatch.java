// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.Operation;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Decides when the recall of which index is measured. One check runs at a time, in paced steps, so
 * the cost for a node does not grow with the number or size of its indexes. Used by the indexer.
 */
final class RecallWatch {
  private static final long STEP_MILLIS = 150;

  /** An index that has changed is checked again after so many times as long as its check took. */
  private static final int REST = 10;

  private static final long MIN_REST_MILLIS = 10_000;
  private static final long MAX_REST_MILLIS = 3_600_000;

  /** A merge is about to outdate the figure, but a stream of them must not put it off for ever. */
  private static final long BUSY_REST_MILLIS = 600_000;

  /**
   * The last check of an index.
   *
   * @param edition that of the files which it has read
   */
  private record Last(long edition, long endedAt, long restMillis) {}

  private record Running(LocalIndex index, RecallCheck check, long edition, long begunAt) {}

  /** The index that has waited longest is first. */
  private final Map<LocalIndex, Last> checked = new LinkedHashMap<>();

  private Running running;
  private long steppedAt;

  /** Takes a step if one is due. */
  void pass(Collection<LocalIndex> indexes, long now, Operation operation) {
    checked.keySet().retainAll(new HashSet<>(indexes));
    indexes.forEach(index -> checked.putIfAbsent(index, new Last(0, now, 0)));
    if (running != null
        && !(checked.containsKey(running.index()) && running.index().isQueryable())) {
      close();
    }
    if (Math.abs(now - steppedAt) >= STEP_MILLIS) {
      steppedAt = now;
      running = running == null ? next(now) : running;
      if (running != null) {
        step(now, operation);
      }
    }
  }

  private Running next(long now) {
    for (Map.Entry<LocalIndex, Last> each : checked.entrySet()) {
      LocalIndex index = each.getKey();
      Searchable state = hasRested(index, each.getValue(), now) ? index.state() : null;
      if (state != null) {
        try {
          RecallCheck check =
              state.edition() == each.getValue().edition() ? null : state.checkRecall(now);
          if (check != null) {
            return new Running(index, check, state.edition(), now);
          }
        } finally {
          state.release();
        }
      }
    }
    return null;
  }

  private static boolean hasRested(LocalIndex index, Last last, long now) {
    long rested = Math.abs(now - last.endedAt());
    return rested >= last.restMillis()
        && (rested >= BUSY_REST_MILLIS || (index.hasCaughtUp() && !index.isMerging()));
  }

  private void step(long now, Operation operation) {
    LocalIndex index = running.index();
    Recall result = null;
    try {
      if (running.check().step(operation)) {
        return;
      }
      result = running.check().result();
      index.measured(result);
    } catch (IOException unreadable) {
      index.suspect();
    }
    // a warning should end soon after its remedy
    long longest = result != null && result.isLow() ? MIN_REST_MILLIS : MAX_REST_MILLIS;
    long rest = Math.clamp(REST * (now - running.begunAt()), MIN_REST_MILLIS, longest);
    checked.remove(index);
    checked.put(index, new Last(running.edition(), now, rest));
    close();
  }

  /** Gives up the check that runs. */
  void close() {
    if (running != null) {
      running.check().close();
      running = null;
    }
  }
}
