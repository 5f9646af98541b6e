// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The lock table of open transactions. A write intent marks a record or unique index value that a
 * transaction has written but not committed; a conflicting write waits or fails. The uncommitted
 * values themselves are in the transaction's write set.
 *
 * <p>Confined to the commit lane, except for {@link #parked}.
 */
final class WriteIntents {
  sealed interface Intent {}

  record RecordIntent(int table, long recordId) implements Intent {}

  private record UniqueValueIntent(int table, ByteBuffer prefix) implements Intent {}

  private Map<Intent, Transaction> holders = new HashMap<>();
  private final Map<Transaction, List<Intent>> byTransaction = new HashMap<>();
  private final Map<Transaction, List<LaneItem>> waiting = new LinkedHashMap<>();

  /** All waiting work in arrival order; synchronized, so that other threads can cancel it. */
  private final Set<LaneItem> parked = Collections.synchronizedSet(new LinkedHashSet<>());

  /**
   * Another transaction that holds an intent on something that the plan writes, or null.
   *
   * @param asking the transaction of the plan, or null
   */
  Transaction holder(WritePlan plan, Transaction asking) {
    if (holders.isEmpty() || (byTransaction.size() == 1 && byTransaction.containsKey(asking))) {
      return null;
    }
    for (WritePlan.Step step : plan.steps()) {
      for (Intent intent : intentsOf(step)) {
        Transaction holder = holders.get(intent);
        if (holder != null && holder != asking) {
          return holder;
        }
      }
    }
    return null;
  }

  /** The stored records that a step changes, and the unique values that it adds. */
  static List<Intent> intentsOf(WritePlan.Step step) {
    return switch (step) {
      case WritePlan.DocumentStep document -> {
        DocumentWrite write = document.write();
        List<Intent> found = uniqueValues(write.keys());
        // a record with a provisional id is an uncommitted insert, which no other writer can see
        if (write.before() != null && write.recordId() < Transaction.FIRST_PROVISIONAL_ID) {
          found.add(new RecordIntent(write.collection().recordTable(), write.recordId()));
        }
        yield found;
      }
      default -> List.of();
    };
  }

  private static List<Intent> uniqueValues(List<KeyChange> keys) {
    List<Intent> found = new ArrayList<>(2);
    for (KeyChange key : keys) {
      if (key.isUnique() && !Transaction.isProvisionalTable(key.table())) {
        found.add(new UniqueValueIntent(key.table(), ByteBuffer.wrap(key.prefix())));
      }
    }
    return found;
  }

  /** Acquires the intents for a transaction's plan. No other transaction may hold any of them. */
  void add(WritePlan plan, Transaction transaction) {
    List<Intent> all = byTransaction.computeIfAbsent(transaction, any -> new ArrayList<>());
    for (WritePlan.Step step : plan.steps()) {
      for (Intent intent : intentsOf(step)) {
        if (holders.put(intent, transaction) == null) {
          all.add(intent);
        }
      }
    }
  }

  /** Makes work wait until a transaction has ended. */
  void await(Transaction holder, LaneItem work) {
    waiting.computeIfAbsent(holder, any -> new ArrayList<>()).add(work);
    parked.add(work);
  }

  /** A copy of all waiting work; callable from any thread. */
  List<LaneItem> parked() {
    return List.copyOf(parked);
  }

  /** Forgets work that has given up waiting, and with it the documents that it holds. */
  void dropEndedWork() {
    // parked work is not running, so this finds the work that has ended
    if (parked.removeIf(LaneItem::isRunningOrEnded)) {
      waiting.values().forEach(all -> all.retainAll(parked));
      waiting.values().removeIf(List::isEmpty);
    }
  }

  /** The transactions that others wait for. */
  List<Transaction> awaited() {
    return List.copyOf(waiting.keySet());
  }

  /** Releases a transaction's intents, and returns the work that waited for it, in order. */
  List<LaneItem> release(Transaction ended) {
    List<Intent> all = byTransaction.remove(ended);
    if (byTransaction.isEmpty()) {
      holders = new HashMap<>();
    } else if (all != null) {
      all.forEach(holders::remove);
    }
    List<LaneItem> waited = waiting.remove(ended);
    if (waited == null) {
      return List.of();
    }
    waited.forEach(parked::remove);
    return waited;
  }
}
