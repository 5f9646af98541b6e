// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads that have given up their threads for lack of memory, and wait to begin again. Not
 * thread-safe.
 *
 * @param <T> a task
 */
public final class DeferredReads<T> {
  private final SequencedSet<T> provedLong = new LinkedHashSet<>();
  private final SequencedSet<T> untried = new LinkedHashSet<>();

  /**
   * Lets a read wait.
   *
   * @param wasCutShort whether it was ended before it had proved long
   */
  public void add(T task, boolean wasCutShort) {
    (wasCutShort ? untried : provedLong).add(task);
  }

  /**
   * The next to begin again, or null: the oldest if it gets room. Otherwise an idle pool gives a
   * full try to the newest that lacks one, which is the most likely not to belong to a burst.
   *
   * @param takesRoom charges a task if there is room for it
   */
  public @Nullable T next(Predicate<T> takesRoom, boolean poolIsIdle) {
    SequencedSet<T> first = provedLong.isEmpty() ? untried : provedLong;
    if (!first.isEmpty() && takesRoom.test(first.getFirst())) {
      return first.removeFirst();
    }
    return poolIsIdle && !untried.isEmpty() ? untried.removeLast() : null;
  }

  /** Returns whether it was here. */
  public boolean remove(T task) {
    return provedLong.remove(task) || untried.remove(task);
  }

  /** A copy of those that wait. */
  public List<T> all() {
    List<T> all = new ArrayList<>(provedLong);
    all.addAll(untried);
    return all;
  }

  public int size() {
    return provedLong.size() + untried.size();
  }
}
