// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/**
 * Long work that waits for its turn. The lowest rank, such as the least service, goes first,
 * however many others wait. Nobody starves, because some turns go by seniority. Not thread-safe.
 *
 * @param <T> a piece of work
 */
public final class TurnOrder<T> {
  private record Place<T>(T work, long rank, long number) {}

  private final SequencedMap<T, Place<T>> byArrival = new LinkedHashMap<>();
  private final NavigableSet<Place<T>> byRank =
      new TreeSet<>(
          Comparator.<Place<T>>comparingLong(Place::rank).thenComparingLong(Place::number));
  private long arrivals;
  private long turns;

  public void add(T work, long rank) {
    remove(work);
    Place<T> place = new Place<>(work, rank, arrivals++);
    byArrival.put(work, place);
    byRank.add(place);
  }

  /** The one that has the next turn; there must be one. */
  public T peek() {
    return AdmissionPolicy.goesBySeniority(turns)
        ? byArrival.firstEntry().getKey()
        : byRank.first().work();
  }

  /** Gives the next turn; somebody must wait. */
  public T take() {
    T work = peek();
    remove(work);
    turns++;
    return work;
  }

  public void remove(T work) {
    Place<T> place = byArrival.remove(work);
    if (place != null) {
      byRank.remove(place);
    }
  }

  /** A view of those that wait. */
  public Set<T> all() {
    return Collections.unmodifiableSet(byArrival.keySet());
  }

  public int size() {
    return byArrival.size();
  }

  public boolean isEmpty() {
    return byArrival.isEmpty();
  }
}
