// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.invariant;

import io.tapdb.document.TimestampOrder;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The committed log as a series of states: which value each document had after any number of
 * entries, and which entries committed a transaction.
 */
public final class DocumentHistory {
  /** The value of a document that does not exist. */
  public static final long ABSENT = 0;

  /** What {@link #newestState} returns if there is none. */
  public static final int NONE = -1;

  /** A document with the value that a client was shown. */
  public record Seen(String document, long value) {}

  /** By document, the value after that many entries, for those that changed it. */
  private final Map<String, NavigableMap<Integer, Long>> documents = new HashMap<>();

  /** After how many entries each value was written. */
  private final Map<Long, Integer> values = new HashMap<>();

  private final Map<String, List<LoggedEntry>> transactions = new HashMap<>();
  private final Map<String, Integer> ends = new HashMap<>();
  private final TreeMap<Long, Integer> sizes = new TreeMap<>(TimestampOrder.ASCENDING);
  private int size;

  /** The name of a document here. */
  public static String document(String collection, Object id) {
    return collection + "/" + id;
  }

  /** Adds the next entry. */
  public void add(OpTime opTime, LoggedEntry entry) {
    sizes.put(opTime.timestamp(), ++size);
    entry.changes().forEach(this::apply);
    if (!entry.transaction().isEmpty()) {
      transactions.computeIfAbsent(entry.transaction(), any -> new ArrayList<>()).add(entry);
      ends.put(entry.transaction(), size);
    }
  }

  private void apply(LoggedChange change) {
    change.values().forEach(value -> values.put(value, size));
    String document = document(change.collection(), change.id());
    if (change.removes() && change.id().isEmpty()) {
      documents.forEach(
          (name, history) -> {
            if (name.startsWith(document)) {
              history.put(size, ABSENT);
            }
          });
    } else if (change.removes() || !change.values().isEmpty()) {
      long value = change.removes() ? ABSENT : change.values().getLast();
      documents.computeIfAbsent(document, any -> new TreeMap<>()).put(size, value);
    }
  }

  /** The number of entries. */
  public int size() {
    return size;
  }

  /** The number of entries up to that time. */
  public int sizeAt(long timestamp) {
    Map.Entry<Long, Integer> last = sizes.floorEntry(timestamp);
    return last == null ? 0 : last.getValue();
  }

  /** Whether an entry wrote the value. */
  public boolean has(long value) {
    return values.containsKey(value);
  }

  /** The entries that committed the transaction: one, or none. */
  public List<LoggedEntry> entriesOf(String transaction) {
    return transactions.getOrDefault(transaction, List.of());
  }

  /** The number of entries before the last one that committed the transaction. */
  public int sizeBefore(String transaction) {
    return ends.get(transaction) - 1;
  }

  /** The value of the document after that many entries. */
  public long valueAfter(int entries, String document) {
    Map.Entry<Integer, Long> last = historyOf(document).floorEntry(entries);
    return last == null ? ABSENT : last.getValue();
  }

  /**
   * The newest state in which all documents have the values that were seen.
   *
   * @param from the least number of entries
   * @param to the greatest number of entries
   * @return its number of entries, or {@link #NONE}
   */
  public int newestState(Collection<Seen> seen, int from, int to) {
    int state = to;
    // each step goes back to the last state before a change that does not fit
    for (int before = NONE; state != before && state >= from; ) {
      before = state;
      for (Seen each : seen) {
        state = newestState(each, state);
      }
    }
    return state >= from ? state : NONE;
  }

  private int newestState(Seen seen, int to) {
    NavigableMap<Integer, Long> history = historyOf(seen.document());
    return seen.value() == ABSENT
        ? newestWithout(history, to)
        : newestWith(seen.value(), history, to);
  }

  private int newestWith(long value, NavigableMap<Integer, Long> history, int to) {
    Integer written = values.get(value);
    if (written == null || written > to || !Objects.equals(history.get(written), value)) {
      return NONE;
    }
    Integer next = history.higherKey(written);
    return next == null ? to : Math.min(to, next - 1);
  }

  private static int newestWithout(NavigableMap<Integer, Long> history, int to) {
    int state = to;
    Map.Entry<Integer, Long> last = history.floorEntry(to);
    while (last != null && last.getValue() != ABSENT) {
      state = last.getKey() - 1;
      last = history.floorEntry(state);
    }
    return state;
  }

  private NavigableMap<Integer, Long> historyOf(String document) {
    return documents.getOrDefault(document, new TreeMap<>());
  }
}
